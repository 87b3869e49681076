// A caller's view of dead servers, for every kind whose callers choose a server themselves.
//
// Only the outcomes of a caller's own calls change its view, as in a client library. So two callers
// may disagree, and each one pays with failed calls for what it learns.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <unordered_map>
#include <vector>

#include "sim/kernel/time.h"
#include "sim/net/request.h"

namespace napkin {

class Host;

}  // namespace napkin

namespace napkin::components {

/// The servers that one caller avoids for a while, because its calls to them failed.
///
/// A server that refuses a call or resets the connection is down. A silent server may be up,
/// because messages get lost. So the rule says how many timeouts in a row count as a failure.
class AvoidedServers {
 public:
  struct Rule {
    Duration avoid_for{0};
    std::uint32_t timeouts = 1;  ///< in a row, after which the server is avoided; at least 1
  };

  explicit AvoidedServers(Rule rule) : rule_(rule) {}

  /// The end of the last time in which the server was avoided; 0 if there was none.
  [[nodiscard]] Time avoided_until(std::size_t server) const {
    return server < servers_.size() ? servers_[server].avoided_until : Time{0};
  }

  [[nodiscard]] bool avoids(std::size_t server, Time now) const {
    return now < avoided_until(server);
  }

  /// True if the last call to the server had no answer, however long ago.
  [[nodiscard]] bool doubts(std::size_t server) const {
    return server < servers_.size() && servers_[server].unanswered > 0;
  }

  [[nodiscard]] bool doubts_any() const { return doubted_ > 0; }

  /// A call to the server has ended with `status`. Returns true if the server is avoided because
  /// of this call. With `sent`, a timeout does not count if the server has answered another call
  /// since then: such a server is slow, not dead.
  bool learn(std::size_t server, Status status, Time now, std::optional<Time> sent = std::nullopt);

  /// Counts no call as unanswered any more. Avoided servers stay so until their time ends.
  void end_doubts();

  /// Forgets everything, as after a restart of the caller.
  void clear();

 private:
  struct Server {
    Time answered{-1};  // the last time
    Time avoided_until{0};
    std::uint32_t unanswered = 0;  // calls since the last answer
  };

  Rule rule_;
  std::vector<Server> servers_;  // by number; grows with the calls
  std::size_t doubted_ = 0;      // servers that did not answer their last call
};

/// The views of all hosts that call one component, for kinds whose callers avoid a server only
/// after a refused or reset connection. A host without such a failure needs no memory.
class AvoidedByCaller {
 public:
  explicit AvoidedByCaller(Duration avoid_for) : avoid_for_(avoid_for) {}

  [[nodiscard]] bool avoids(const Host& caller, std::size_t server, Time now) const {
    return now < avoided_until_ && view_avoids(caller, server, now);
  }

  /// True for the outcomes that `add_failure` takes.
  [[nodiscard]] static bool is_down(Status status) {
    return status == Status::kRefused || status == Status::kReset;
  }

  /// The server has refused or reset a call. Returns true if the caller did not avoid it before.
  bool add_failure(const Host& caller, std::size_t server, Time now);

 private:
  [[nodiscard]] bool view_avoids(const Host& caller, std::size_t server, Time now) const;

  Duration avoid_for_;
  Time avoided_until_{0};                                  // the latest end in any view
  std::unordered_map<const Host*, AvoidedServers> views_;  // never iterated
};

}  // namespace napkin::components
