#include "models/common/control/control_host.h"

#include <algorithm>
#include <utility>

#include "sim/net/world.h"

namespace napkin::components {

ControlTopic::ControlTopic(ControlHost& control, const std::string& operation) : control_(control) {
  control.topics_.push_back({control.host().region().world().operations().id(operation), this});
}

Task<Reply> ControlTopic::handle(const Request&) {
  co_return Reply::failed(Status::kUnavailable);
}

ControlHost::ControlHost(Host& host,
                         const std::vector<Endpoint*>& group,
                         std::uint32_t number,
                         const algorithms::RaftOptions& options,
                         std::uint32_t hosts)
    : Endpoint(host, host.name()), raft_(host, group, hosts, number, options, *this) {}

std::optional<Reply> ControlHost::handle_at_once(const Request& request, const Packet&) {
  return raft_.receive(request);
}

Task<Reply> ControlHost::handle(const Request& request, Packet&) {
  const auto found = std::ranges::find(topics_, request.operation, &Topic::operation);
  NAPKIN_ASSERT(found != topics_.end());
  return found->topic->handle(request);
}

Task<bool> ControlHost::commit(const ControlTopic& topic, Content entry) {
  const auto found = std::ranges::find(topics_, &topic, &Topic::topic);
  const auto number = static_cast<std::size_t>(found - topics_.begin());
  const std::optional<RaftServer::Place> place =
      raft_.propose(Content::of(Entry{number, std::move(entry)}));
  if (!place) {
    co_return false;
  }
  co_return co_await raft_.committed(*place);
}

void ControlHost::apply(RaftServer::Place, const Content& entry) {
  const auto& [topic, content] = entry.as<Entry>();
  topics_[topic].topic->apply(content);
}

void ControlHost::reset() {
  for (const Topic& topic : topics_) {
    topic.topic->reset();
  }
}

void ControlHost::lead() {
  for (const Topic& topic : topics_) {
    topic.topic->elected();
  }
}

}  // namespace napkin::components
