#include "models/components/key_value/cluster/peer_view.h"

#include <algorithm>

#include "sim/component/component.h"
#include "sim/net/call.h"

namespace napkin::components {

PeerView::PeerView(Host& host,
                   std::uint32_t self,
                   const KeyValueOptions& options,
                   OperationId gossip,
                   DetectionTimes& times)
    : host_(host),
      self_(self),
      options_(options),
      gossip_(gossip),
      times_(times),
      seeds_(host.region().seed(), host.name(), "membership"),
      avoided_({.eject_for = options.eject_for, .timeouts = kUnansweredMax}) {
  if (options.membership != MembershipMethod::kCalls) {
    host.run_in_background([this] { return watch(); });
  }
}

void PeerView::meet(const std::vector<Endpoint*>& members) {
  const std::size_t before = members_.size();
  members_ = members;
  if (!detector_) {
    begin();
    return;
  }
  for (std::size_t node = before; node < members.size(); ++node) {
    detector_->add(static_cast<std::uint32_t>(node), host_.kernel().now());
  }
  was_up_.resize(members.size(), true);
}

void PeerView::forget() {
  avoided_.clear();
  heard_at_.clear();
  detector_.reset();
}

void PeerView::begin() {
  was_up_.assign(members_.size(), true);
  detector_ = FailureDetector::make(options_.membership,
                                    self_,
                                    static_cast<std::uint32_t>(members_.size()),
                                    options_.heartbeat,
                                    seeds_.next(),
                                    host_.kernel().now());
}

void PeerView::learn(std::uint32_t node, Status status) {
  const Time now = host_.kernel().now();
  const auto heard = heard_at_.find(&members_[node]->host());
  const Duration waited = std::min(options_.timeout, options_.read_timeout.value_or(kNever));
  if (status == Status::kTimeout && heard != heard_at_.end() && now - heard->second < waited) {
    return;  // its last sign of life is newer than this call
  }
  if (avoided_.on_result(node, status, now).has_failed) {
    suspect(node);
  }
}

void PeerView::suspect(std::uint32_t node) {
  times_.noticed(node, host_.kernel().now());
  record_decision(host_.region(), DecisionType::kSuspected, members_[node]->host());
}

void PeerView::receive(const Content& message, const Host& sender) {
  if (detector_) {
    heard_at_[&sender] = host_.kernel().now();
    send(detector_->receive(message, host_.kernel().now()));
    notice_failures();
    if (detector_->next_deadline() < wakes_at_) {
      earlier_.notify();
    }
  }
}

Task<void> PeerView::watch() {
  while (true) {
    wakes_at_ = detector_->next_deadline();
    if (wakes_at_ <= host_.kernel().now()) {
      send(detector_->tick(host_.kernel().now()));
      notice_failures();
    } else {
      co_await earlier_.wait(host_.tasks(), wakes_at_);
    }
  }
}

void PeerView::send(const std::vector<FailureDetector::Message>& messages) {
  for (const FailureDetector::Message& message : messages) {
    if (message.to >= members_.size()) {
      continue;  // a new node, which is not on the ring that this one knows
    }
    sent_bytes_ += message.bytes;
    post(host_,
         *members_[message.to],
         {.operation = gossip_, .bytes = message.bytes, .content = message.content});
  }
}

void PeerView::notice_failures() {
  const Time now = host_.kernel().now();
  for (std::uint32_t node = 0; node < members_.size(); ++node) {
    const bool is_up = node == self_ || detector_->is_up(node, now);
    if (was_up_[node] && !is_up) {
      suspect(node);
    }
    was_up_[node] = is_up;
  }
}

}  // namespace napkin::components
