// A client's view of which servers may get requests.
//
// Failed requests eject a server for a time, or until it answers a probe. Failed health checks
// eject it until the checks succeed again. Two clients may disagree, and each one pays with its own
// requests for what it learns. The view sends nothing and reads no clock.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "sim/net/request.h"
#include "sim/schema/declaration.h"

namespace napkin::components {

/// A list of the failures that a rule applies to, by their names in results.
[[nodiscard]] Value<std::vector<Status>> failures_value();

/// The HTTP statuses that a rule counts as `unavailable`. Empty: those from 500 on.
using HttpStatuses = std::vector<std::int64_t>;

[[nodiscard]] Value<std::int64_t> status_value();

/// False if the reply names a server's error that is not among `statuses`.
[[nodiscard]] bool counts_status(const HttpStatuses& statuses, const Reply& reply);

/// `eject` of a balancer: how failed requests eject an instance.
struct EjectKeys {
  enum class Rounding : std::uint8_t { kUp, kDown, kDownToOne };

  enum class Count : std::uint8_t { kInARow, kRecent };

  std::vector<Status> after{Status::kRefused, Status::kReset};
  HttpStatuses statuses{};
  std::int64_t failures = 1;
  Count count = Count::kInARow;
  bool trial = false;
  bool single = true;
  double at_most = 1;                 ///< share of the instances in use
  Rounding rounds = Rounding::kUp;    ///< that share, to whole instances
  std::optional<Duration> longest{};  ///< empty: all ejections have the same length
  std::optional<Duration> every{};    ///< ejections end only at multiples of this time
};

void declare(Declaration<EjectKeys>& keys);

/// The servers are numbered from 0. A view without failures needs no memory for them, unless it
/// counts timeouts.
class ServerHealth {
 public:
  struct Rules {
    Duration eject_for{0};  ///< 0: failed requests eject no server
    /// In a row, after which a server has failed; 0: they do not count. A silent server may be up,
    /// because messages get lost.
    std::int64_t timeouts = 0;
    Duration silent_for{0};        ///< since the first of these requests was sent
    bool waits_for_probe = false;  ///< an ejection ends only with an answer
    EjectKeys keys{};
    Duration phase{0};  ///< of the period `keys.every` at time 0
  };

  /// A server has returned when a success has confirmed it.
  enum class Change : std::uint8_t { kNone, kEjected, kReturned };

  struct News {
    bool has_failed = false;  ///< it is down, or has reached the number of timeouts
    Change change = Change::kNone;
  };

  explicit ServerHealth(Rules rules) : rules_(std::move(rules)) {}

  [[nodiscard]] const Rules& rules() const { return rules_; }

  /// The number of servers that `keys.single` and `keys.at_most` refer to.
  void set_servers(std::size_t servers) { in_use_ = servers; }

  /// True if a success teaches it nothing.
  [[nodiscard]] bool is_blank() const { return servers_.empty() && rules_.timeouts == 0; }

  /// True if `advance` has something to do.
  [[nodiscard]] bool is_due(Time now) const { return now >= next_end_; }

  /// Ends the ejections whose time is over. With `waits_for_probe`, it prolongs them instead, and
  /// returns their servers, which need a probe.
  std::vector<std::size_t> advance(Time now);

  /// A request goes to the server. It may be the one trial request after an ejection.
  void on_chosen(std::size_t index, Time now);

  /// A request or a probe has ended. With `sent`, a timeout does not count if the server has
  /// answered another request since then: such a server is slow, not dead.
  News on_result(std::size_t index, Status status, Time now, std::optional<Time> sent = {});
  Change on_check(std::size_t index, bool is_up);

  /// True if requests or checks have ejected the server.
  [[nodiscard]] bool avoids(std::size_t index, Time now) const {
    if (index >= servers_.size()) {
      return false;
    }
    const Server& server = servers_[index];
    return server.fails_checks ||
           (server.is_ejected && (rules_.waits_for_probe || now < server.until));
  }

  [[nodiscard]] bool fails_checks(std::size_t index) const {
    return index < servers_.size() && servers_[index].fails_checks;
  }

  /// True if the last request to the server had no answer, however long ago.
  [[nodiscard]] bool doubts(std::size_t index) const {
    return index < servers_.size() && servers_[index].unanswered > 0;
  }

  [[nodiscard]] bool doubts_any() const { return doubted_ > 0; }

  /// The time of its last failure; negative if there was none.
  [[nodiscard]] Time failed_at(std::size_t index) const {
    return index < servers_.size() ? servers_[index].failed : Time{-1};
  }

  /// Counts no request as unanswered any more. Ejected servers stay so.
  void end_doubts();

  /// Forgets the history of one server, or of all.
  void forget(std::size_t index);
  void clear();

  /// Changes whenever `avoids` may have changed for another reason than the time.
  [[nodiscard]] std::uint64_t version() const { return version_; }

 private:
  struct Server {
    Time answered{-1};  ///< the last time
    Time failed{-1};
    Time silent_since{0};
    Time until{0};                ///< the end of its last ejection
    Time doubted_until{0};        ///< earlier successes do not count
    std::int32_t unanswered = 0;  ///< requests since the last answer
    std::int32_t failures = 0;
    std::int32_t ejections = 0;  ///< recent ones: the factor of `eject_for`
    bool is_ejected = false;     ///< by failed requests
    bool fails_checks = false;
    bool is_suspect = false;  ///< no request has succeeded since its last ejection
    bool is_missing = false;  ///< the last Change was kEjected
  };

  [[nodiscard]] Server& at(std::size_t index);
  [[nodiscard]] bool count_unanswered(Server& server,
                                      Status status,
                                      Time now,
                                      std::optional<Time> sent);
  Change on_failure(Server& server, Time now);
  Change on_silence(Server& server, Time now);
  Change on_success(Server& server, Time now, std::optional<Time> sent);
  [[nodiscard]] bool may_eject() const;
  [[nodiscard]] Duration next_length(Server& server, Time now) const;
  [[nodiscard]] Time end_after(Time now, Duration length) const;
  void eject(Server& server, Time until);
  void admit(Server& server);

  Time next_end_ = kTimeMax;  // no ejection ends earlier
  std::uint64_t version_ = 0;
  std::vector<Server> servers_;
  std::size_t doubted_ = 0;  // servers that did not answer their last request
  Rules rules_;
  std::size_t in_use_ = 0;
  std::size_t ejected_ = 0;  // by failed requests
};

}  // namespace napkin::components
