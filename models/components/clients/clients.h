#pragma once

#include <memory>    // unique_ptr
#include <optional>  // optional
#include <string>    // string
#include <vector>    // vector

#include "models/common/calls/call_timeout.h"
#include "models/common/calls/caller.h"
#include "models/common/calls/operation_watcher.h"
#include "models/common/client/user_count.h"
#include "models/common/steps/step_operations.h"
#include "models/components/clients/arrivals.h"
#include "sim/component/component_kind.h"

namespace napkin::components {

/// One kind of request that users send.
struct RequestKeys {
  CallReference call;
  double share = 1;
  std::optional<std::string> as;  ///< name in the results
  std::optional<Law> key;
  Law bytes;
  std::int64_t priority = 0;

  /// The name in the results.
  [[nodiscard]] std::string name() const { return as.value_or(call.operation); }
};

void declare(Declaration<RequestKeys>& keys);

/// The users of a system: an open loop, where requests arrive independently of earlier replies, or
/// a closed loop, where each user waits for a reply before the next request.
///
/// Users cost memory only for their requests in progress and for changed data on their devices; a
/// million idle users are a number. Latency counts from the intended start. Messages pushed to
/// users arrive at the operation `deliver`, measured from the intended start of the request that
/// caused them.
///
/// With `on`, operations run on the device of the user that a request belongs to. Users and steps
/// on devices call them without network, timeout and queue.
///
/// With places, each has a component for its users. All draw the same arrivals, and each sends the
/// requests of its own users, so that together they send exactly the load of the scenario.
class Clients final : public Component, public WatchedUsers, private HostListener {
 public:
  static constexpr std::string_view kKind = "clients";
  static constexpr std::string_view kSynonyms = "user users customers browser traffic";
  static constexpr Site kSite = Site::kPlaces;
  static constexpr std::int64_t kPopulationMax = 1000000;
  /// New keys are drawn from here up to twice as much, so that practically none comes twice.
  static constexpr std::uint64_t kFirstNewKey = std::uint64_t{1} << 48U;

  struct Options {
    std::optional<ArrivalKeys> arrivals;
    std::optional<std::int64_t> population;  ///< closed loop
    Duration ramp_up{0};                     ///< closed loop
    std::optional<Law> think;
    std::vector<RequestKeys> requests;
    std::optional<CallReference> calls;  ///< short for a single request
    UserCount users{.count = 1};
    std::optional<Law> key;
    std::optional<double> new_keys;
    Law bytes;
    std::int64_t priority = 0;
    std::optional<Law> access;
    std::optional<double> bandwidth;  ///< bits per second of each device
    HoldsKeys holds;                  ///< on each device
    OnKeys on;                        ///< on each device
    CallTimeout timeout;
    PolicyKeys policy;

    /// The share of new keys among those that this distribution draws. A constant key has none.
    [[nodiscard]] double new_share(const std::optional<Law>& keys) const {
      return keys && keys->is_constant() ? 0 : new_keys.value_or(0);
    }

    /// The names of the requests in the results.
    [[nodiscard]] std::vector<std::string> request_names() const;
  };

  [[nodiscard]] static Profile profile(const Options& options);

  Clients(const ComponentContext& context, const Options& options);
  ~Clients() override;

  void connect(const Directory& directory) override;
  void start() override;
  std::optional<double> set(std::string_view key, double value) override;
  [[nodiscard]] bool varies() const override;
  void report_assumptions(std::vector<std::string>& assumptions) const override;
  void report_notices(Notices& notices) const override;
  void report_slow_processes(SlowProcesses& processes) const override;
  void limit_jump(JumpLimit& limit) const override;
  [[nodiscard]] const LoadCourse* load_course() const override;
  void follow_calendar() override;
  [[nodiscard]] bool can_rest() const override;
  void rest(bool begins) override;
  void on_failed(Region& here, const FailedRequest& request) const override;
  [[nodiscard]] Target& client_for(Host& caller, const Request& request) override;

  /// There is nothing to choose, so a sender in any region addresses the devices itself.
  [[nodiscard]] Region& entrance(Region& from) const override { return from; }

  Endpoint* route(const Request& request, Host& caller, const Endpoint* avoid) override;
  void restart_statistics() override;
  void add_watcher(const std::string& operation, OperationWatcher& watcher) override;

 private:
  friend void declare(Measures<Clients>& measures);

  class Asking;
  class Devices;
  class Source;
  struct Kind;

  [[nodiscard]] Caller::Counts calls() const;
  [[nodiscard]] RandomStream common_random(std::string_view purpose) const;
  [[nodiscard]] bool lives_here(std::uint64_t user) const;
  [[nodiscard]] std::int64_t own_part_of(std::int64_t members) const;
  [[nodiscard]] std::uint64_t next_user();
  [[nodiscard]] Request draw(const Kind& kind, std::optional<std::uint64_t> user);
  [[nodiscard]] const Kind& choose();
  [[nodiscard]] const Kind& kind_of(const Recording::Request& recorded);
  Task<void> ask(const Kind& kind, Request request);
  Task<Reply> call_watched(const Kind& kind, Request request);
  Task<void> think_and_ask(Duration start);
  void start_users(Duration over);

  void host_crashed(DiskFate) override { users_ = 0; }

  void host_restarted() override { start_users(Duration::zero()); }

  Options options_;
  StepPrograms programs_;
  Host& host_;
  RandomStream choices_;
  RandomStream keys_;
  RandomStream sizes_;
  RandomStream thinking_;
  RandomStream ids_;                // of users in places
  std::vector<Component*> places_;  // the users of each place, also these; empty without places
  std::vector<Kind> kinds_;
  std::vector<std::size_t> recorded_kinds_;  // by operation of the trace; empty: drawn by share
  std::unique_ptr<Devices> devices_;
  std::vector<PartMeasure> measures_;  // of the kind, and of the caches on the devices
  std::unique_ptr<Source> source_;
  std::uint64_t asked_ = 0;
  std::uint64_t turns_ = 0;      // arrivals in all places
  std::int64_t members_ = 0;     // of the closed loop, in all places
  std::int64_t population_ = 0;  // wanted number here
  std::int64_t users_ = 0;       // current number
};

void declare(Declaration<Clients::Options>& keys);

}  // namespace napkin::components
