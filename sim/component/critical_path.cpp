#include "sim/component/critical_path.h"

#include <algorithm>
#include <map>
#include <tuple>
#include <utility>

#include "sim/net/endpoint.h"

namespace napkin {

namespace {

Duration& of(CriticalPath::Causes& causes, TimeCause cause) {
  return causes[static_cast<std::size_t>(cause)];
}

/// A call that was in progress when the wait for its parent timed out ends at that time, too. The
/// rest of that call delayed no user. Other calls in progress are left out.
void cut_at_timeouts(std::vector<CriticalPath::Hop>& hops) {
  const auto has_timed_out = [](const CriticalPath::Hop& hop) {
    return hop.span.status == Status::kTimeout;
  };
  if (std::ranges::any_of(hops, has_timed_out)) {
    std::map<std::uint32_t, HopSpan*> spans;

    for (CriticalPath::Hop& hop : hops) {
      spans.emplace(hop.number, &hop.span);
    }
    // In another region, a call may have a smaller number than its parent.
    for (bool has_cut = true; std::exchange(has_cut, false);) {
      for (const auto& [number, span] : spans) {
        const auto parent = spans.find(span->parent);
        if (parent == spans.end() || parent->second->status != Status::kTimeout) {
          continue;
        }
        const Time end = parent->second->ended_at;
        if (span->sent <= end && end < span->ended_at) {
          span->status = Status::kTimeout;
          span->ended_at = end;
          has_cut = true;
        }
      }
    }
  }
  std::erase_if(hops, [](const CriticalPath::Hop& hop) { return hop.span.ended_at == kTimeMax; });
}

}  // namespace

const Target* component_of(const HopSpan& span) {
  return span.endpoint == nullptr ? span.target : span.endpoint->host().owner();
}

CriticalPath::CriticalPath(const Hop& request, SpanLog::Collected below)
    : hops_(std::move(below.hops)) {
  hops_.insert(hops_.begin(), request);
  cut_at_timeouts(hops_);
  children_.reserve(hops_.size() + below.own.size());
  for (std::size_t hop = 1; hop < hops_.size(); ++hop) {
    const HopSpan& span = hops_[hop].span;
    children_.push_back({span.parent, hop, {.since = span.sent, .until = span.ended_at}});
  }
  for (const SpanLog::Collected::Own& own : below.own) {
    if (own.span.holdup != nullptr &&
        (own.span.since == own.span.until || own.span.holdup->is_on_way())) {
      marks_.push_back(own);
    } else {
      children_.push_back({own.hop, 0, own.span});
    }
  }
  std::ranges::sort(children_, [](const Child& left, const Child& right) {
    return std::tuple(left.parent,
                      right.span.until,
                      right.span.since,
                      left.hop,
                      left.span.status,
                      right.span.cause) < std::tuple(right.parent,
                                                     left.span.until,
                                                     left.span.since,
                                                     right.hop,
                                                     right.span.status,
                                                     left.span.cause);
  });
  own_time_.resize(hops_.size());
  for (std::size_t hop = 0; hop < hops_.size(); ++hop) {
    follow(hop);
  }
}

CriticalPath::Children::const_iterator CriticalPath::first_child_of(std::size_t hop) const {
  return std::ranges::lower_bound(children_, hops_[hop].number, {}, &Child::parent);
}

std::span<const CriticalPath::Child> CriticalPath::children_of(std::size_t hop) const {
  const auto first = first_child_of(hop);
  const auto end =
      std::find_if(first, children_.end(), [number = hops_[hop].number](const Child& one) {
        return one.parent != number;
      });
  return std::span(children_).subspan(static_cast<std::size_t>(first - children_.begin()),
                                      static_cast<std::size_t>(end - first));
}

/// Walks back from the end of a hop. Time that no child covers is network time, or unexplained
/// while the server had the request; for the request itself it is waiting time of its user. If a
/// call was in flight that was abandoned later, it is the delay before a second attempt (hedging).
void CriticalPath::follow(std::size_t hop) {
  const HopSpan& span = hops_[hop].span;
  Causes& own = own_time_[hop];
  const TimeCause between = hop == 0 ? TimeCause::kWaiting : TimeCause::kNetwork;
  TimeCause gap = span.status == Status::kTimeout ? TimeCause::kTimeout : between;
  Time reached = span.ended_at;
  Time hedged_since = kTimeMax;
  const auto add_gap = [&](Time since) {
    const Time hedged = std::clamp(hedged_since, since, reached);
    of(own, TimeCause::kRetry) += reached - hedged;
    of(own, std::exchange(gap, between)) += hedged - since;
  };
  const auto first = children_.begin() + (first_child_of(hop) - children_.cbegin());
  for (auto child = first; child != children_.end() && child->parent == hops_[hop].number;
       ++child) {
    const bool was_given_up = child->hop != 0 && hops_[child->hop].span.status == Status::kRejected;
    if (was_given_up) {
      hedged_since = std::min(hedged_since, child->span.since);
      continue;
    }
    if (child->span.until > reached || child->span.since < span.sent) {
      continue;
    }
    add_gap(child->span.until);
    reached = child->span.since;
    child->on_path = true;
    if (child->hop == 0) {
      of(own, TimeCause::kWaiting) += child->span.waited;
      of(own, child->span.cause) += child->span.until - child->span.since - child->span.waited;
    }
  }
  add_gap(span.sent);
  // The log rounds times, so a short rest counts as network time.
  constexpr Duration kRounding = std::chrono::microseconds{2};
  const Duration rest = of(own, TimeCause::kNetwork) - (span.ended_at - span.sent - span.served);
  if (rest > kRounding && span.status != Status::kTimeout) {
    of(own, TimeCause::kNetwork) -= rest;
    of(own, TimeCause::kUnexplained) += rest;
  }
}

/// The hop that caused a failure: the last one on the path of the failed hop, if it failed too.
std::size_t CriticalPath::culprit_of(std::size_t hop) const {
  auto child = first_child_of(hop);
  while (child != children_.end() && child->parent == hops_[hop].number) {
    if (child->hop != 0 && child->on_path && !is_answer(hops_[child->hop].span.status)) {
      hop = child->hop;
      child = first_child_of(hop);
    } else {
      ++child;
    }
  }
  return hop;
}

std::vector<CriticalPath::Part> CriticalPath::parts() const {
  std::vector<Part> parts;
  parts.reserve(3 * hops_.size());  // usually network, waiting and work
  std::vector<std::size_t> open{0};
  while (!open.empty()) {
    const std::size_t hop = open.back();
    open.pop_back();
    const HopSpan& span = hops_[hop].span;
    if (hop != 0 && !is_answer(span.status)) {
      // All time of a failed attempt counts as lost.
      const TimeCause cause =
          span.status == Status::kTimeout ? TimeCause::kTimeout : TimeCause::kRetry;
      parts.push_back(
          {component_of(hops_[culprit_of(hop)].span), cause, span.ended_at - span.sent});
      continue;
    }
    Causes own = own_time_[hop];
    for (const Child& child : children_of(hop)) {
      if (child.on_path && child.hop != 0) {
        open.push_back(child.hop);
      } else if (const Duration time = child.span.until - child.span.since;
                 child.on_path && child.span.awaited != nullptr && time > Duration::zero()) {
        of(own, child.span.cause) -= time;
        parts.push_back({child.span.awaited, child.span.cause, time});
      }
    }
    for (int cause = 0; cause < kTimeCauseCount; ++cause) {
      const Duration time = own[static_cast<std::size_t>(cause)];
      if (time > Duration::zero()) {
        parts.push_back({component_of(span), static_cast<TimeCause>(cause), time});
      }
    }
  }
  return parts;
}

}  // namespace napkin
