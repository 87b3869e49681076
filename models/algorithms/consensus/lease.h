#pragma once

#include <cstdint>
#include <optional>

#include "models/algorithms/base/node_id.h"
#include "models/algorithms/base/time.h"

namespace napkin::algorithms {

/// A right that expires automatically. The token is larger than that of every earlier lease.
struct Lease {
  NodeId holder{0};
  std::uint64_t token = 0;
  Time expires{0};  ///< by the grantor's clock; the lease is over at this time

  friend bool operator==(const Lease&, const Lease&) = default;
};

/// Grants the lease of one resource to one holder at a time. A failed holder blocks the others only
/// until its lease ends.
///
/// The clock of the grantor may step back. A time before the latest one counts as the latest, so
/// this neither shortens nor extends a lease. O(1). Source: Gray and Cheriton, "Leases: an
/// efficient fault-tolerant mechanism for distributed file cache consistency", SOSP 1989.
///
///     LeaseGrantor grantor(10s);
///     const auto lease = grantor.acquire(node, now);     // empty: another node holds it
class LeaseGrantor final {
 public:
  /// Throws std::invalid_argument unless the duration is positive.
  explicit LeaseGrantor(Duration duration);

  /// A grantor that restarts: `last` is the last lease that it granted or prolonged, from its disk.
  /// That lease stays in force, and later tokens are larger.
  LeaseGrantor(Duration duration, const Lease& last) : LeaseGrantor(duration) {
    lease_ = last;
    tokens_ = last.token;
  }

  /// Grants a new lease, or prolongs the one that this node holds (same token). Empty while another
  /// node holds it.
  std::optional<Lease> acquire(NodeId node, Time now);
  /// Prolongs a lease. Empty if this lease is no longer in force.
  std::optional<Lease> renew(const Lease& lease, Time now);
  /// Releases a lease early. Returns false if it was no longer in force.
  bool release(const Lease& lease, Time now);
  /// The lease in force, if any.
  [[nodiscard]] std::optional<Lease> current(Time now);

 private:
  Duration duration_;
  Time latest_ = Time::min();
  std::optional<Lease> lease_;
  std::uint64_t tokens_ = 0;
};

/// The holder of a lease. It stops acting on the lease before the grantor can give it to another
/// node.
///
/// The holder counts from the time at which it sent the request, which is before the grant. It also
/// subtracts a margin for a slow clock. So the two need not agree on the time.
class LeaseHolder final {
 public:
  /// `drift_ratio_max`: by how much the two clocks' speeds may differ, 0 to 1 (1e-4: 100 ppm).
  /// Throws std::invalid_argument outside that range.
  explicit LeaseHolder(double drift_ratio_max = 1e-4);

  /// The grant of a request that was sent at `sent` (by this node's clock) has arrived.
  void on_granted(std::uint64_t token, Duration duration, Time sent);

  /// Whether it is safe to act on the lease now (by this node's clock).
  [[nodiscard]] bool may_act(Time now) const { return now < safe_until_; }

  /// To be sent with every action; see FencingGuard.
  [[nodiscard]] std::uint64_t token() const { return token_; }

  [[nodiscard]] Time safe_until() const { return safe_until_; }

 private:
  double drift_ratio_max_;
  std::uint64_t token_ = 0;
  Time safe_until_ = Time::min();
};

/// Guards the resource: rejects tokens older than the newest one seen. Protects against a holder
/// that paused between checking its lease and its action, for example for garbage collection.
/// Source: Kleppmann, "Designing Data-Intensive Applications", 2017, chapter 8, "Fencing tokens".
class FencingGuard final {
 public:
  /// Returns whether an action with this token is allowed.
  bool admit(std::uint64_t token);

 private:
  std::uint64_t latest_ = 0;
};

}  // namespace napkin::algorithms
