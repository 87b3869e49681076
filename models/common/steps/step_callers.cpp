// The callers and message targets that a StepRunner owns.
#include <memory>
#include <string>

#include "models/common/calls/ring_note.h"
#include "models/common/calls/sharded_callee.h"
#include "models/common/steps/owed_writes.h"
#include "models/common/steps/step_runner.h"

namespace napkin::components {

namespace {

const CallReference& reference_of(const Step& step) {
  return step.publish ? *step.publish : *step.call;
}

}  // namespace

StepRunner::StepRunner(Host& host,
                       Held* held,
                       const StepProgram& program,
                       const std::string& operation,
                       const Directory& directory)
    : host_(host),
      held_(held),
      random_(host.region().seed(), host.name(), operation),
      program_(program),
      owed_(OwedWrites::add_to(host, program, directory)) {
  for (const Step* const step : program_.calls) {
    const std::string purpose =
        "call " + step->call->text() + " in " + operation + " " + std::to_string(callers_.size());
    callers_.push_back(
        std::make_unique<Caller>(host_,
                                 directory.resolve(*step->call),
                                 step->policy,
                                 RandomStream(host.region().seed(), host.name(), purpose)));
    if (step->all_shards) {
      dynamic_cast<ShardedCallee&>(*callers_.back()->target().component).share_map_with(host_);
    }
    may_have_ring_.push_back(may_have_ring(*step->call, directory));
  }
  for (const Step* const step : program_.messages) {
    MessageTarget& target = targets_.emplace_back(host_, *step, directory);
    if (step->publish && (target.client.keys->retry || target.client.keys->bytes_max)) {
      const std::string purpose = "publish in " + operation + " " + std::to_string(targets_.size());
      target.repeater =
          std::make_unique<Caller>(host_,
                                   target.call,
                                   step->policy,
                                   RandomStream(host.region().seed(), host.name(), purpose));
    }
  }
  make_retries(operation, directory);
}

StepRunner::~StepRunner() = default;

StepRunner::MessageTarget::MessageTarget(Host& host, const Step& step, const Directory& directory)
    : call(directory.resolve(reference_of(step))),
      client(host, *call.component, step.policy.client),
      is_structure(structures::StructureKinds::find(call.component->kind()) != nullptr) {
  const CallReference& reference = reference_of(step);
  const Profile::Operation& operation =
      *directory.profile(reference.component).find_operation(reference.operation);
  place = operation.shard_key == Profile::ShardKey::kUser ? &Request::user : &Request::key;
  returns_list = operation.returns_list;
}

Caller::Counts StepRunner::counts() const {
  Caller::Counts sum;
  for (const auto& caller : callers_) {
    sum += caller->counts();
  }
  for (const auto& block : retries_) {  // its callers take each repeated call for a new one
    sum.requests -=
        block ? std::min(block->repeated_calls, std::max<std::int64_t>(sum.requests - 1, 0)) : 0;
  }
  return sum;
}

void StepRunner::restart_statistics() {
  if (owed_ != nullptr) {
    owed_->restart_statistics();
  }
  for (const auto& caller : callers_) {
    caller->restart_statistics();
  }
  for (const auto& block : retries_) {
    if (block) {
      block->repeated_calls = 0;
    }
  }
}

}  // namespace napkin::components
