// The state of a system over time, for the replay in its page.
//
// A run records some hundred frames: at regular intervals, after each event of the timeline, and
// soon after each new decision. States are kept only for the frames in which they changed.
// Instances are named by their addresses.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace napkin {

/// The state of the algorithms in a component at one moment.
struct InsideState {
  struct Member {
    enum class Role : std::uint8_t { kFollower, kCandidate, kLeader };

    std::string address{};
    Role role = Role::kFollower;
    std::uint64_t term = 0;
    std::uint64_t end = 0;      ///< number of records in its log
    std::uint64_t applied = 0;  ///< number of records that readers see
    /// The last terms of its log, each with the number of records before it.
    std::vector<std::pair<std::uint64_t, std::uint64_t>> terms{};

    friend bool operator==(const Member&, const Member&) = default;
  };

  struct Shard {
    std::size_t number = 0;
    bool votes = false;  ///< its members elect a leader; else a control group chooses a primary
    std::vector<Member> members{};

    friend bool operator==(const Shard&, const Shard&) = default;
  };

  /// Keys on their way between shards.
  struct Move {
    struct Flow {
      std::size_t from = 0;
      std::size_t to = 0;
      double share = 0;  ///< of all keys

      friend bool operator==(const Flow&, const Flow&) = default;
    };

    std::vector<std::string> stages{};
    std::size_t stage = 0;  ///< the last one: no keys move
    std::string text{};     ///< a sentence about the stage
    std::vector<Flow> flows{};
    double share = 0;         ///< of all keys, also of flows that are left out
    double rows = 0;          ///< that move, of those from the start of the run
    std::int64_t copied = 0;  ///< rows, in all moves so far

    friend bool operator==(const Move&, const Move&) = default;
  };

  struct Partition {
    std::size_t number = 0;
    std::string leader{};                  ///< empty if it has none
    std::vector<std::uint64_t> backlog{};  ///< messages, by consumer
    std::vector<std::string> readers{};    ///< by consumer: the member of its group; may be empty

    friend bool operator==(const Partition&, const Partition&) = default;
  };

  /// A recent request to a quorum store, when its coordinator replied.
  struct Quorum {
    struct Copy {
      enum class State : std::uint8_t { kNotAsked, kAsked, kAnswered };

      std::string address{};
      State state = State::kNotAsked;
      bool is_owner = true;  ///< else it stands in for an owner, or will become one

      friend bool operator==(const Copy&, const Copy&) = default;
    };

    std::size_t n = 0;
    std::size_t r = 0;
    std::size_t w = 0;
    bool is_write = false;
    bool is_met = false;
    double place = 0;  ///< of its key on the ring, from 0 to 1
    std::vector<Copy> copies{};

    friend bool operator==(const Quorum&, const Quorum&) = default;
  };

  std::vector<Shard> shards{};  ///< a few of `shard_count`
  std::size_t shard_count = 0;
  std::optional<Move> move{};
  std::vector<Partition> partitions{};  ///< a few of `partition_count`
  std::size_t partition_count = 0;
  std::vector<std::string> consumers{};
  std::optional<Quorum> quorum{};

  friend bool operator==(const InsideState&, const InsideState&) = default;
};

/// The owners of sample keys, in the order of their positions on the ring.
struct RingState {
  std::vector<std::string> names{};     ///< addresses of the instances or shards
  std::vector<std::uint32_t> owners{};  ///< indices of `names`
  std::vector<std::uint32_t> next{};    ///< after the change in progress; empty without one

  friend bool operator==(const RingState&, const RingState&) = default;
};

struct Replay {
  /// Values with the number of the frame from which each one holds.
  template <class Value>
  using Changes = std::vector<std::pair<std::size_t, Value>>;

  /// kCutOff: on the smaller side of a partition. An instance is absent before its first change.
  enum class Condition : std::uint8_t { kAbsent, kUp, kSlow, kCutOff, kPaused, kDown };

  struct Instance {
    std::string address{};
    std::string region{};
    std::optional<std::uint32_t> zone{};  ///< nothing if its region has only one
    Changes<Condition> conditions{};

    friend bool operator==(const Instance&, const Instance&) = default;
  };

  struct Part {
    std::string name{};
    std::string region{};                   ///< empty if it is in several
    std::vector<std::string> operations{};  ///< that its users start
    std::vector<Instance> instances{};
    Changes<InsideState> insides{};
    Changes<RingState> rings{};

    friend bool operator==(const Part&, const Part&) = default;
  };

  /// The calls and messages from one component to another: totals since the start, for each frame.
  struct Traffic {
    std::string caller{};
    std::string called{};
    std::vector<std::int64_t> sent{};
    std::vector<std::int64_t> failed{};  ///< as the caller saw them, including timeouts

    friend bool operator==(const Traffic&, const Traffic&) = default;
  };

  std::vector<std::chrono::nanoseconds> times{};  ///< of the frames; empty if none were recorded
  std::vector<Part> parts{};
  std::vector<Traffic> traffic{};

  friend bool operator==(const Replay&, const Replay&) = default;
};

}  // namespace napkin
