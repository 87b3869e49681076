#include "models/components/message_queue/group_control.h"

#include <algorithm>
#include <utility>

#include "sim/component/component.h"
#include "sim/net/world.h"

namespace napkin::components {

using algorithms::ConsumerGroup;

namespace {

/// How long a new assignment waits for further members, so that they join together.
constexpr Duration kGather = 10ms;

}  // namespace

namespace {

void declare_polls(Declaration<GroupKeys>& keys) {
  keys.duration("max_poll_interval", &GroupKeys::max_poll_interval)
      .at_least("1ms")
      .help(
          "a member that needs longer for a batch leaves the group, and cannot commit the rest of "
          "the batch; default: no limit")
      .setting()
      .more("", "a stuck consumer is noticed later");
  keys.count("max_poll_records", &GroupKeys::max_poll_records)
      .at_least(1)
      .at_most("100k")
      .help(
          "messages in one batch of a member; it commits every commit_every, but only between "
          "batches; default: 500 with max_poll_interval, otherwise no batches")
      .setting()
      .more("", "a batch takes longer")
      .less("", "there are more polls")
      .lumps(Lumping::kSteady);
  keys.bytes("fetch_bytes", &GroupKeys::fetch_bytes)
      .at_least("1B")
      .at_most("1GiB")
      .help(
          "how much of a partition a member fetches ahead, but at least one message; default: 100 "
          "messages, or one batch")
      .setting()
      .more("busy", "a member needs more memory")
      .lumps(Lumping::kSteady);
}

}  // namespace

void declare(Declaration<GroupKeys>& keys) {
  keys.about("A consumer group whose members read partitions of their own");
  keys.topic("group");
  keys.duration("session_timeout", &GroupKeys::session_timeout)
      .at_least("15ms")
      .otherwise("10s")
      .help(
          "a member that is silent for this time is dead; it sends 15 heartbeats in this time, and "
          "learns from the replies that it has to stop")
      .setting()
      .less("fault", "a short pause causes a rebalance")
      .more("", "a dead member is noticed later")
      .usual("500ms", "30min");
  keys.duration("commit_every", &GroupKeys::commit_every)
      .role(KeyRole::kPeriod)
      .otherwise("0s")
      .help(
          "how often a member commits its offsets; its successor reads again what was not "
          "committed; 0s: after each message")
      .setting()
      .less("fault")
      .more("", "more messages are repeated after a fault")
      .weakens();
  using Strategy = ConsumerGroup::Strategy;
  keys.choice<Strategy>("assign",
                        &GroupKeys::assign,
                        {{"range", Strategy::kRange},
                         {"round_robin", Strategy::kRoundRobin},
                         {"sticky", Strategy::kSticky}})
      .otherwise("range")
      .help("how partitions are assigned; sticky: members keep theirs if possible")
      .setting();
  keys.boolean("static_members", &GroupKeys::has_static_members)
      .otherwise("true")
      .help(
          "a member that restarts gets its partitions back; false: it is a new member, and the "
          "group waits for the session of the old one")
      .setting();
  keys.duration("metadata_every", &GroupKeys::metadata_every)
      .at_least("1ms")
      .help(
          "how often the group looks for added partitions; a member also does so when it restarts; "
          "default: that of the queue")
      .setting()
      .less("fault")
      .usual("1s", "1h");
  declare_polls(keys);
}

/// True if no member reads the partitions of an older generation.
bool GroupControl::Group::has_stopped() const {
  return std::ranges::all_of(reading, [this](const auto& one) { return reads(one.first); });
}

/// True if the member reads the partitions of the present generation.
bool GroupControl::Group::reads(std::uint64_t member) const {
  const auto found = reading.find(member);
  return found != reading.end() && found->second == members->generation();
}

GroupControl::GroupControl(ControlHost& control,
                           std::uint32_t partitions,
                           std::map<std::size_t, Founding> groups,
                           GroupRecord& record)
    : ControlTopic(control, "group"), partitions_(partitions), record_(record) {
  for (auto& one : groups) {
    groups_[one.first].founding = std::move(one.second);
    control.host().run_in_background([this, consumer = one.first] { return watch(consumer); });
  }
  begin();
  write_record();
}

void GroupControl::reset() {
  begin();
}

/// The state before the first entry: the first members read their partitions.
void GroupControl::begin() {
  entries_ = 0;
  rebalances_ = 0;
  for (auto& [consumer, group] : groups_) {
    group.members.emplace(
        ConsumerGroup::Options{.strategy = group.founding.keys.assign},
        std::vector<algorithms::TopicSize>{{.topic = 0, .partition_count = partitions_}});
    group.reading.clear();
    group.partitions = partitions_;
    for (const std::uint64_t member : group.founding.members) {
      group.members->join({.id = member, .topics = {0}}, now());
      group.reading[member] = group.founding.members.size();  // the last generation
      ++rebalances_;
    }
  }
}

void GroupControl::elected() {
  for (auto& [consumer, group] : groups_) {
    group.heard.clear();
    for (const auto& [member, partitions] : group.members->assignment()) {
      group.heard[member] = now();
    }
  }
}

GroupPlace GroupControl::place_of(std::size_t consumer, std::uint64_t member) const {
  const ConsumerGroup& members = *groups_.at(consumer).members;
  GroupPlace place{.generation = members.generation()};
  for (const algorithms::TopicPartition& one : members.assignment().at(member)) {
    place.partitions.push_back(one.partition);
  }
  return place;
}

void GroupControl::apply(const Content& entry) {
  const auto& event = entry.as<Event>();
  Group& group = groups_.at(event.consumer);
  ConsumerGroup& members = *group.members;
  const std::uint64_t generation = members.generation();
  const bool is_new = ++entries_ > record_.entries;
  if (event.partitions > group.partitions) {
    group.partitions = event.partitions;
    members.resize_topic({.topic = 0, .partition_count = event.partitions});
  }
  for (const std::uint64_t member : event.members) {
    const bool is_member = members.assignment().contains(member);
    if (event.type != Event::Type::kReads) {
      group.reading.erase(member);
    }
    if (event.type == Event::Type::kLeft) {
      (void)members.leave(member);
    } else if (event.type == Event::Type::kStopped && !is_member) {
      members.join({.id = member, .topics = {0}}, now());
      group.heard[member] = now();
    } else if (event.type == Event::Type::kReads && is_member && group.has_stopped()) {
      if (is_new && group.reading.empty()) {
        record_decision(control().host().region(),
                        DecisionType::kRebalanced,
                        control().host(),
                        static_cast<std::int64_t>(generation));
      }
      group.reading[member] = generation;
    }
  }
  rebalances_ += members.generation() == generation ? 0 : 1;
  if (is_new) {
    write_record();
  }
  group.changed.notify();
}

void GroupControl::write_record() {
  record_ = {.entries = entries_, .rebalances = rebalances_};
  for (const auto& [consumer, group] : groups_) {
    record_.idle += std::ranges::count_if(group.members->assignment(),
                                          [](const auto& member) { return member.second.empty(); });
  }
}

Task<Reply> GroupControl::handle(const Request& request) {
  const GroupQuestion question = request.content.as<GroupQuestion>();
  Group& group = groups_.at(question.consumer);
  group.heard[question.member] = now();
  if (!co_await control().confirm()) {
    co_return Reply::failed(Status::kUnavailable);
  }
  if (question.partitions > group.partitions) {
    const Content grown =
        Content::of(Event{Event::Type::kGrown, question.consumer, {}, question.partitions});
    co_await control().commit(*this, grown);
  }
  if (question.type == GroupQuestion::Type::kJoin) {
    co_return co_await join(question);
  }
  if (question.type == GroupQuestion::Type::kLeave) {
    const bool has_left = co_await decide(Event::Type::kLeft, question.consumer, {question.member});
    co_return has_left ? Reply{} : Reply::failed(Status::kUnavailable);
  }
  const bool goes_on =
      group.reads(question.member) && question.generation == group.members->generation();
  co_return Reply{.value = goes_on ? 0U : 1U};
}

/// Waits at most for a session timeout, as the member does.
Task<Reply> GroupControl::join(GroupQuestion question) {
  Host& host = control().host();
  Group& group = groups_.at(question.consumer);
  const GroupKeys& keys = group.founding.keys;
  const Time end = add_checked(now(), keys.session_timeout);
  if (co_await decide(Event::Type::kStopped, question.consumer, {question.member})) {
    co_await host.sleep(kGather);
    while (!group.has_stopped() && now() < end) {
      co_await group.changed.wait(host.tasks(),
                                  std::min(end, add_checked(now(), keys.heartbeat_period())));
      group.heard[question.member] = now();
    }
    bool is_decided = false;
    if (now() < end) {
      is_decided = co_await decide(Event::Type::kReads, question.consumer, {question.member});
    }
    if (is_decided && group.reads(question.member)) {
      co_return Reply{.content = Content::of(place_of(question.consumer, question.member))};
    }
  }
  co_return Reply::failed(Status::kConflict);
}

/// Removes the members that are silent.
Task<void> GroupControl::watch(std::size_t consumer) {
  Group& group = groups_.at(consumer);
  const GroupKeys& keys = group.founding.keys;
  while (true) {
    co_await control().host().sleep(keys.heartbeat_period());
    std::vector<std::uint64_t> silent;
    for (const auto& [member, partitions] : group.members->assignment()) {
      if (control().leads() && now() - group.heard[member] >= keys.session_timeout) {
        silent.push_back(member);
      }
    }
    if (!silent.empty()) {
      co_await decide(Event::Type::kLeft, consumer, std::move(silent));
    }
  }
}

Task<bool> GroupControl::decide(Event::Type type,
                                std::size_t consumer,
                                std::vector<std::uint64_t> members) {
  return control().commit(*this, Content::of(Event{type, consumer, std::move(members)}));
}

}  // namespace napkin::components
