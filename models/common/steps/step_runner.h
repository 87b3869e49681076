#pragma once

#include <memory>  // unique_ptr
#include <set>
#include <span>    // span
#include <string>  // string
#include <utility>
#include <vector>  // vector

#include "models/common/calls/caller.h"
#include "models/common/locks/holder_times.h"
#include "models/common/servers/parts.h"
#include "models/common/steps/step_program.h"
#include "models/common/steps/step_retries.h"
#include "sim/net/gather.h"

namespace napkin::components {

class HeldResource;
class OwedWrites;

/// Runs the steps of an operation on one host: one process per request.
class StepRunner {
 public:
  /// `program` must outlive the runner, and `held` too, which may be null if the steps call no held
  /// structure. `operation` names its random streams.
  StepRunner(Host& host,
             Held* held,
             const StepProgram& program,
             const std::string& operation,
             const Directory& directory);
  ~StepRunner();

  /// Returns the reply to `request`, which must stay in place until then.
  [[nodiscard]] Task<Reply> run(const Request& request, Packet& packet);

  /// The calls of all steps.
  [[nodiscard]] Caller::Counts counts() const;
  void restart_statistics();

  [[nodiscard]] const StepProgram& program() const { return program_; }

  /// The longest of the waits that have begun and that a formula has given. No profile knows these.
  [[nodiscard]] Duration longest_open_wait() const { return longest_open_wait_; }

 private:
  struct Sweep;
  struct Share;
  struct KeysRound;

  /// The target of a step that sends messages without a Caller.
  struct MessageTarget {
    MessageTarget(Host& host, const Step& step, const Directory& directory);

    CallTarget call;
    CallClient client;
    std::unique_ptr<Caller> repeater;  // of one-way messages; null if the client has no retry
    std::uint64_t Request::* place = &Request::key;  // of each item of `keys`
    bool returns_list = false;
    bool is_structure = false;
  };

  /// The pool that a block holds a connection of.
  struct BlockPool {
    ConnectionPool* pool = nullptr;
    OpenConnections* connections = nullptr;
  };

  void make_retries(const std::string& operation, const Directory& directory);
  [[nodiscard]] BlockPool pool_for(const Step& block, const Directory& directory);

  // Each returns kOk, or the failure that ends the enclosing steps. `deadline` is that of the
  // request or of an enclosing block.
  Task<Status> run_actions(std::span<const StepAction> actions, StepFrame& frame, Time deadline);
  Task<Status> run_composite(const StepAction& action, StepFrame& frame, Time deadline);
  Task<Status> run_branch(const StepAction& action, StepFrame& frame, Time deadline);
  Task<Status> run_calls_at_once(const StepAction& action, StepFrame& frame, Time deadline);
  Task<Status> run_parallel(const StepAction& action, StepFrame& frame, Time deadline);
  Task<void> run_part(
      const StepAction& action, std::size_t number, StepFrame& frame, Time deadline, Parts& parts);
  Task<Status> run_repeat(const StepAction& action, StepFrame& frame, Time deadline);
  Task<Status> run_for_each(const StepAction& action, StepFrame& frame, Time deadline);
  Task<Status> run_sweep(Sweep& sweep, StepFrame& frame, Time deadline);
  Task<void> run_sweeper(
      Sweep& sweep, std::size_t number, StepFrame frame, Time deadline, Parts& parts);
  Task<Status> run_held_call(const StepAction& action, StepFrame& frame, Time deadline);
  Task<Status> run_keys_call(const StepAction& action, StepFrame& frame, Time deadline);
  Task<Reply> call_for_keys(const StepAction& action,
                            const StepFrame& frame,
                            Request request,
                            structures::List keys);
  Task<Status> run_shards_call(const StepAction& action, StepFrame& frame, Time deadline);
  Task<void> call_shard(Task<Reply> call, std::size_t number, Reply& reply, Parts& parts);
  Task<Status> end_call(const StepAction& action, StepFrame& frame, Time deadline, Reply reply);
  Task<Status> run_block(const StepAction& action, StepFrame& frame, Time deadline);
  [[nodiscard]] Task<Status> start_block(const StepAction& action, StepFrame& frame, Time deadline);
  Task<Status> try_pooled_block(const StepAction& action, StepFrame& frame, Time deadline);
  Task<Status> try_block(const StepAction& action, StepFrame& frame, Time deadline);
  Task<Status> run_holding(const StepAction& action, StepFrame& frame, Time deadline);

  [[nodiscard]] algorithms::RetryProgress first_attempt(const StepAction& action,
                                                        const StepFrame& frame);
  Task<bool> wait_for_retry(StepRetries* retries,
                            algorithms::RetryProgress& progress,
                            const StepFrame& frame,
                            Time deadline);

  [[nodiscard]] Duration sample_work(const StepAction& action, const StepFrame& frame);
  [[nodiscard]] Duration sample_wait(const StepAction& action, const StepFrame& frame);
  [[nodiscard]] static bool takes_no_time(std::span<const StepAction> actions);
  Status run_at_once(std::span<const StepAction> actions, StepFrame& frame, Time deadline);
  [[nodiscard, gnu::noinline]] Call plain_call(const StepAction& action,
                                               const StepFrame& frame,
                                               Time deadline);
  [[nodiscard, gnu::noinline]] Task<Reply> guarded_call(const StepAction& action,
                                                        const StepFrame& frame,
                                                        Time deadline);
  [[nodiscard]] static const StepActions* steps_after(const StepAction& action, Status status);
  void time_calls_of(const StepAction& block, const StepFrame& frame, HolderTimes& holders);
  void count_for_holders(const StepAction& call, Time since);
  void note_handled(StepFrame& frame, Status failure);

  /// `own` is the status of a call or a block, and `last` that of the steps that have reacted to
  /// it.
  [[nodiscard]] Status end_step(const Step& step, StepFrame& frame, Status own, Status last) {
    const Status status = step.ignore_failure ? Status::kOk : last;
    if (!is_answer(own) && status == Status::kOk) [[unlikely]] {
      note_handled(frame, own);
    }
    return status;
  }

  void prefetch_route(const StepAction& action, const StepFrame& frame) const;
  [[nodiscard]] const StepActions* choose(const StepAction& action, const StepFrame& frame);
  void assign(const StepAction& action, StepFrame& frame);
  [[nodiscard]] static Time deadline_for(const ClientKeys& client,
                                         const StepFrame& frame,
                                         Time deadline);
  [[nodiscard]] Duration timeout_for(const StepAction& action,
                                     const ClientKeys& client,
                                     const StepFrame& frame);
  void publish(const StepAction& action, const StepFrame& frame, Time deadline);
  void keep_reply(const StepAction& action, StepFrame& frame, const Reply& reply) const;
  [[nodiscard]] Reply answer(const StepAction& action, const StepFrame& frame, Status status);
  [[nodiscard]] structures::List items_of(const StepAction& action, const StepFrame& frame);
  [[nodiscard]] Task<void> ask_for_keys(const MessageTarget& target, KeysRound& round);
  [[nodiscard]] std::vector<Share> shares_of(const MessageTarget& target,
                                             Request request,
                                             const structures::List& keys);
  void count_keys(const MessageTarget& target,
                  Request request,
                  const structures::List& keys,
                  const Reply& reply) const;
  void send_share(Gather& calls, const MessageTarget& target, Request request, const Share& share);
  [[nodiscard]] static Reply reply_to_single(const MessageTarget& target,
                                             const Reply& reply,
                                             const Share& share);
  [[nodiscard]] std::optional<structures::PassedReply> passed_value(const StepAction& action,
                                                                    const StepFrame& frame) const;
  [[nodiscard]] std::string_view kind_called(const StepAction& action) const;
  [[nodiscard]] Content arguments_for(const StepAction& action, const StepFrame& frame);
  [[nodiscard]] Request request_for(const StepAction& action,
                                    const StepFrame& frame,
                                    Time deadline);

  Host& host_;
  Held* held_;
  RandomStream random_;
  const StepProgram& program_;  // shared by all hosts, so that it stays in the cache
  std::vector<std::unique_ptr<Caller>> callers_;       // by the number of the call step
  std::vector<bool> may_have_ring_;                    // likewise: see ring_note.h
  std::vector<std::unique_ptr<StepRetries>> retries_;  // by StepProgram::blocks; may be null
  std::vector<BlockPool> block_pools_;                 // likewise
  std::vector<HeldResource*> resources_;               // likewise
  SerialWork* serial_ = nullptr;                       // null until a step with contention has run
  std::vector<MessageTarget> targets_;                 // by StepProgram::messages
  std::set<std::pair<const StepAction*, const HolderTimes*>> timed_blocks_;  // never iterated
  std::vector<std::vector<Int128*>> holder_sums_;  // by caller; empty if no block holds anything
  Duration longest_open_wait_{0};
  OwedWrites* owed_;  // null if the steps cannot owe a write
};

}  // namespace napkin::components
