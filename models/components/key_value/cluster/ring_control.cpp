#include "models/components/key_value/cluster/ring_control.h"

#include <algorithm>
#include <utility>

#include "sim/base/ranges.h"
#include "sim/net/call.h"
#include "sim/net/gather.h"
#include "sim/net/turns.h"

namespace napkin::components {

using algorithms::NodeId;

namespace {

/// Timeouts after which a message to a node is repeated, because the node may have crashed
/// unnoticed and restarted. A node answers at once, or when it has copied its keys.
constexpr Duration kPatience = 1s;
constexpr Duration kPatienceWithCopies = 10s;
/// The delay between a refused message and the next attempt.
constexpr Duration kPause = 1s;
/// On the wire, for each member of a ring.
constexpr std::size_t kMemberBytes = 64;

Duration patience_for(const Request& message,
                      const KeyValueOperations& operations,
                      const KeyValueOptions& options) {
  return std::min(message.operation == operations.move ? kPatienceWithCopies : kPatience,
                  options.dead_after);
}

/// Changes of the ring are rare and can wait, so the group needs few messages.
algorithms::RaftOptions raft_options() {
  algorithms::RaftOptions options;
  options.election_timeout_min = 500ms;
  options.election_timeout_max = 1s;
  options.heartbeat_period = 200ms;
  return options;
}

}  // namespace

RingChanges::RingChanges(ControlHost& control,
                         const KeyValueOperations& operations,
                         const RingBuilder& rings,
                         RingOrder& order,
                         Content first)
    : ControlTopic(control, "change_ring"),
      operations_(operations),
      rings_(rings),
      order_(order),
      first_(std::move(first)),
      ring_(first_) {
  control.host().run_in_background([this] { return lead(); });
}

/// Two leaders may have decided different rings after the present one. The first decision counts.
void RingChanges::apply(const Content& entry) {
  if (entry.as<KeyValueRing>().epoch == ring().epoch + 1) {
    if (ring().stage == KeyValueRing::Stage::kSettled &&
        entry.as<KeyValueRing>().stage != ring().stage) {
      Turns::take();
      order_.changes.try_emplace(ring().epoch + 1, control().host().kernel().now(), std::nullopt);
    }
    ring_ = entry;
  }
}

void RingChanges::reset() {
  ring_ = first_;
  done_ = ring().epoch;
  silent_since_.clear();
}

void RingChanges::elected() {
  changed_.notify();
}

/// Its work while this host leads the group.
Task<void> RingChanges::lead() {
  while (true) {
    const bool is_settled = ring().stage == KeyValueRing::Stage::kSettled;
    if (!control().leads()) {
      co_await changed_.wait(control().host().tasks());
    } else if (done_ != ring().epoch) {
      co_await carry_out();
    } else if (!is_settled || !is_as_ordered()) {
      co_await control().commit(*this, Content::of(next_ring()));
    } else if (!ring().absent.empty()) {
      co_await readmit();
    } else {
      co_await changed_.wait(control().host().tasks());
    }
  }
}

/// Returns when all nodes have done their part of the present stage, there is another ring, or
/// another host leads.
Task<void> RingChanges::carry_out() {
  const Content now = ring_;
  const auto& ring = now.as<KeyValueRing>();
  const bool copies = ring.stage == KeyValueRing::Stage::kCopy;
  bool are_told = co_await tell_all(adoption());
  if (are_told && copies) {
    are_told = co_await tell_all({.operation = operations_.move, .value = ring.epoch});
  }
  if (are_told) {
    Turns::take();
    done_ = ring.epoch;
    if (ring.epoch < order_.known.as<KeyValueRing>().epoch) {
      co_return;  // it was paused, and does not know yet that another leader has gone on
    }
    if (ring.stage == KeyValueRing::Stage::kSettled &&
        order_.known.as<KeyValueRing>().stage != ring.stage) {
      std::prev(order_.changes.upper_bound(ring.epoch))->second.second =
          control().host().kernel().now();
      record_decision(control().host().region(),
                      DecisionType::kRingChanged,
                      control().host(),
                      std::ssize(ring.nodes));
    }
    order_.known = now;
  }
}

/// Sends the present ring to the nodes.
Request RingChanges::adoption() const {
  return {.operation = operations_.adopt,
          .bytes = static_cast<std::uint32_t>(ring().members.size() * kMemberBytes),
          .value = ring().epoch,
          .content = ring_};
}

/// Sends a message until every node has answered it. False if that is no longer necessary.
Task<bool> RingChanges::tell_all(Request message) {
  Nodes left;
  for (std::uint32_t number = 0; number < ring().members.size(); ++number) {
    if (!ring().is_absent(NodeId{number})) {
      left.push_back(NodeId{number});
    }
  }
  // An absent node may be up again at any time. Its replies then tell its callers to ask other
  // nodes.
  const auto tell_absent = [this] {
    for (const NodeId node : ring().absent) {
      post(control().host(), ring().member(node), adoption());
    }
  };
  if (message.operation == operations_.adopt) {
    tell_absent();
  }
  Time sent = control().host().kernel().now();
  left = co_await ask(std::move(left), message);
  while (!left.empty() && control().leads()) {
    tell_absent();
    // A node that copies its keys answers late. It is not down if it answers another message.
    const Time asked = control().host().kernel().now();
    if (co_await go_on_without(co_await ask(left, adoption()), asked)) {
      co_return false;
    }
    if (asked - sent < patience_for(message,
                                    operations_,
                                    rings_.options())) {  // after a timeout, it has waited enough
      co_await control().host().sleep(kPause);
    }
    sent = control().host().kernel().now();
    left = co_await ask(std::move(left), message);
  }
  silent_since_.clear();
  co_return control().leads();
}

/// Returns the nodes that did not answer.
Task<RingChanges::Nodes> RingChanges::ask(Nodes nodes, Request message) {
  Host& host = control().host();
  message.deadline =
      add_checked(host.kernel().now(), patience_for(message, operations_, rings_.options()));
  Gather replies(host, nodes.size());
  for (const NodeId node : nodes) {
    replies.send(ring().member(node), message);
  }
  co_await replies.until_all_ended(message.deadline);
  Nodes silent;
  for (std::size_t index = 0; index < replies.size(); ++index) {
    if (!replies.ended(index) || !replies.reply(index).ok()) {
      silent.push_back(nodes[index]);
    }
  }
  co_return silent;
}

/// True if it has decided to go on without some of these nodes, which did not answer a message that
/// was sent at `asked`.
Task<bool> RingChanges::go_on_without(Nodes silent, Time asked) {
  const Time now = control().host().kernel().now();
  std::map<NodeId, Time> since;
  Nodes absent = ring().absent;
  for (const NodeId node : silent) {
    const auto known = silent_since_.find(node);
    since[node] = known == silent_since_.end() ? asked : known->second;
    if (now - since[node] >= rings_.options().dead_after ||
        std::ranges::count(order_.dead, node) > 0) {
      absent.push_back(node);
    }
  }
  silent_since_ = std::move(since);
  const Nodes left = choose(absent);
  const bool is_safe =
      rings_.suffices(left) && (left == order_.nodes ||  // the operator has given up the others
                                ring().homes.together(absent) <= rings_.options().outdated_max());
  if (absent.size() == ring().absent.size() || !is_safe) {
    co_return false;
  }
  const bool copies = ring().stage == KeyValueRing::Stage::kCopy;
  co_await control().commit(*this, Content::of(copies ? begun(absent) : same_ring(absent)));
  co_return true;
}

/// Sends the present ring to the absent nodes. Those that answer may take part in the next change.
Task<void> RingChanges::readmit() {
  const Nodes absent = ring().absent;
  const Nodes silent = co_await ask(absent, adoption());
  if (silent.size() < absent.size()) {
    co_await control().commit(*this, Content::of(same_ring(silent)));
  } else {
    Host& host = control().host();
    co_await changed_.wait(host.tasks(), add_checked(host.kernel().now(), kPause));
  }
}

/// The nodes that the operator wants, as far as they take part. Others stay while these are too
/// few.
RingChanges::Nodes RingChanges::choose(const Nodes& absent) const {
  const auto is_absent = [&absent](NodeId node) { return std::ranges::count(absent, node) > 0; };
  Nodes chosen = order_.nodes;
  std::erase_if(chosen, is_absent);
  for (NodeId node{0};
       algorithms::number_of(node) < rings_.nodes().size() && !rings_.suffices(chosen);
       node = NodeId{algorithms::number_of(node) + 1}) {
    if (!is_absent(node)) {
      add_once(chosen, node);
    }
  }
  std::ranges::sort(chosen);
  return chosen;
}

bool RingChanges::is_as_ordered() const {
  return ring().wanted == order_.nodes && ring().nodes == choose(ring().absent);
}

/// The first stage of a change, or a repetition of this stage with other nodes.
KeyValueRing RingChanges::begun(const Nodes& absent) const {
  const KeyValueRing& now = ring();
  KeyValueRing next = rings_.ring(choose(absent), now.epoch + 1);
  next.wanted = order_.nodes;
  next.absent = absent;
  next.stage = KeyValueRing::Stage::kCopy;
  next.more = std::exchange(next.homes, now.homes);
  next.preference = now.preference;
  return next;
}

/// The ring after the present one: the next stage of a change, or the first one of another change.
KeyValueRing RingChanges::next_ring() const {
  const KeyValueRing& now = ring();
  if (now.stage == KeyValueRing::Stage::kSettled) {
    return begun(now.absent);
  }
  KeyValueRing next = rings_.ring(now.nodes, now.epoch + 1);
  next.wanted = now.wanted;
  next.absent = now.absent;
  if (now.stage == KeyValueRing::Stage::kCopy) {
    next.stage = KeyValueRing::Stage::kSwitch;
    next.more = now.homes;
  }
  return next;
}

KeyValueRing RingChanges::same_ring(const Nodes& absent) const {
  KeyValueRing next = ring();
  ++next.epoch;
  next.absent = absent;
  return next;
}

RingControl::RingControl(const Component& store,
                         const std::vector<Region*>& regions,
                         const KeyValueOperations& operations,
                         const RingBuilder& rings,
                         Content first)
    : order_{.nodes = first.as<KeyValueRing>().wanted, .known = first},
      group_(store, raft_options(), ControlPlaces::beside(regions)) {
  for (std::uint32_t number = 0; number < ControlHost::kHosts; ++number) {
    topics_.push_back(
        std::make_unique<RingChanges>(group_.host(number), operations, rings, order_, first));
  }
}

void RingControl::order(std::vector<NodeId> nodes, std::vector<NodeId> dead) {
  order_.dead = std::move(dead);
  order_.nodes = std::move(nodes);
  for (const auto& topic : topics_) {
    topic->look();
  }
}

bool RingControl::is_done() const {
  const auto& ring = order_.known.as<KeyValueRing>();
  return ring.stage == KeyValueRing::Stage::kSettled && ring.wanted == order_.nodes;
}

}  // namespace napkin::components
