// Workers that pull their messages, as those of Amazon SQS, RabbitMQ and NATS do.
//
// Each instance of the consumer has workers of its own or an equal share of a total, and each free
// worker has an open request for a message. These requests take no events. The broker sends the
// message instead, and takes it back at once if it reaches no running instance: that one would not
// have asked.
#pragma once

#include <cstdint>
#include <deque>
#include <memory>
#include <optional>
#include <vector>

#include "models/common/client/client.h"
#include "models/common/client/roster_view.h"
#include "models/components/message_queue/prefetch_buffer.h"
#include "sim/net/gather.h"
#include "sim/station/pool.h"
#include "sim/station/signal.h"

namespace napkin::components {

/// The workers of one consumer, for all brokers of a region.
struct WorkerPlaces {
  struct Instance {
    std::int64_t taken = 0;                    ///< workers that do not ask for a message
    std::int64_t sent = 0;                     ///< messages since the start
    std::int64_t ended = 0;                    ///< of these
    std::int64_t old = 0;                      ///< open messages that must have arrived long ago
    std::unique_ptr<PrefetchBuffer> buffer{};  ///< It is null without `prefetch`.
  };

  WorkerPlaces(Kernel& kernel,
               std::string name,
               std::int64_t workers,
               std::int64_t open_max,
               const Holdup& holdup)
      : all(kernel, std::move(name), {.minimum = workers, .maximum = workers}),
        workers_max(workers),
        open_max(open_max),
        has_buffers(open_max > workers),
        holdup(holdup) {}

  /// Then the buffers of the instances have the workers, instead of `all`.
  [[nodiscard]] bool fetch_ahead() const { return has_buffers; }

  /// Gives each instance so many workers and open messages, whatever the number of instances.
  void give_each(std::int64_t workers, std::int64_t open) {
    workers_of_instance = workers;
    open_max_of_instance = open;
    has_buffers = open > workers;
  }

  /// For the workers of `give_each` that do not pull: `all` has those of the listed instances of
  /// `consumer`, or those of one instance if it has no roster.
  void follow(Component& consumer);
  /// Takes note of the instances that have come or gone since.
  void resize(Time now);

  Pool all;
  std::int64_t workers_max;  ///< of any number of instances
  std::int64_t open_max;     ///< messages that workers who pull may have together
  bool has_buffers;
  const Holdup& holdup;
  std::int64_t workers_of_instance = 0;  ///< Of a total, the first instances decide it.
  std::int64_t open_max_of_instance = INT64_MAX;
  std::int64_t listed = 1;           ///< instances, as the brokers last knew them; at least 1
  Component* service = nullptr;      ///< null unless the workers pull, or follow its roster
  std::optional<RosterView> roster;  ///< only after `follow`
  std::deque<Instance> instances;    ///< empty unless the workers pull
  Signal freed;
};

/// One worker, while it has a message or a batch.
class QueueWorker {
 public:
  explicit QueueWorker(WorkerPlaces& places) : places_(places) {}

  ~QueueWorker() { leave(); }

  QueueWorker(const QueueWorker&) = delete;
  QueueWorker& operator=(const QueueWorker&) = delete;

  /// Null unless it pulls.
  [[nodiscard]] Endpoint* instance() const { return instance_; }

  /// Frees its place.
  void leave();

  Lease lease;  ///< from `WorkerPlaces::all`

 private:
  friend class WorkerClient;

  void end_message();

  WorkerPlaces& places_;
  Endpoint* instance_ = nullptr;
  std::optional<Gather> message_;
  bool is_message_old_ = false;
};

/// The client of one broker for a service whose workers pull.
class WorkerClient final : public Client {
 public:
  enum class Outcome : std::uint8_t {
    kDone,
    kFailed,
    kNotTaken,  ///< the instance has not asked for the message, so this was no attempt
    kLate,      ///< the worker still has it after the timeout
  };

  /// Requires: `service` is a Roster, and `section` is its section `client`. The first message goes
  /// to the instance `first`.
  WorkerClient(Host& broker,
               Component& service,
               const ClientKeys& section,
               WorkerPlaces& places,
               std::size_t first);
  ~WorkerClient() override;

  /// Awaitable: a free place for `worker`, if possible not at `avoid`.
  [[nodiscard]] Task<void> take(QueueWorker& worker, const Endpoint* avoid);

  /// False if it has lost all instances, so that no one asks for messages.
  [[nodiscard]] bool has_instances() const;

  /// Awaitable: true if the instance of the worker answers.
  [[nodiscard]] Task<bool> is_present(const QueueWorker& worker, Duration timeout);

  /// The attempt fails when the instance has been silent for `silent_for`.
  [[nodiscard]] Task<Outcome> hand_over(QueueWorker& worker,
                                        Request message,
                                        Duration timeout,
                                        std::optional<Duration> silent_for);

  /// Awaitable, after kLate: true if the worker acknowledges the message after all.
  [[nodiscard]] Task<bool> await_late(QueueWorker& worker, Duration timeout);

 private:
  class Port;

  Endpoint* choose(const Request&, const Endpoint*, Time) override { return receiver_; }

  [[nodiscard]] std::size_t choices(const Request&) const override { return 1; }

  void learn(const Endpoint& server, const Reply& reply, Duration latency, Time now) override;
  void follow_roster();
  /// The endpoint at which the messages for an instance arrive.
  [[nodiscard]] Endpoint& door_of(Endpoint& instance);
  [[nodiscard]] Endpoint* find_free(const Endpoint* avoid);
  [[nodiscard]] Task<Reply> ask(Endpoint& instance, Duration timeout);
  [[nodiscard]] Task<bool> is_lost(QueueWorker& worker, Time end, Duration silent_for);

  WorkerPlaces& places_;
  RosterView roster_;
  std::vector<std::size_t> listed_;
  std::vector<std::int64_t> refusals_;        // by instance
  std::vector<std::unique_ptr<Port>> ports_;  // likewise; null until it is needed
  std::size_t next_;                          // in `listed_`
  Pool turn_;                                 // to wait for a place
  Endpoint* receiver_ = nullptr;              // of the message that is being sent
};

}  // namespace napkin::components
