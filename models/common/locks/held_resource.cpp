#include "models/common/locks/held_resource.h"

#include <algorithm>
#include <stdexcept>
#include <utility>

#include "sim/base/ranges.h"

namespace napkin::components {

void HeldResource::add_to(Host& host, const std::string& component, const ResourceList& resources) {
  for (const auto& [name, keys] : resources) {
    Host& first = keeper_of(host);
    at<HeldResource>(spans_instances(keys.scope) ? first : host,
                     name,
                     host.kernel(),
                     keys,
                     at<Deadlocks>(first, component));
  }
}

HeldResource& HeldResource::of(Host& host, const std::string& name) {
  for (Host* const keeper : {&host, &keeper_of(host)}) {
    for (const auto& resource : keeper->resources()) {
      if (auto* const own = dynamic_cast<HeldResource*>(resource.get());
          own != nullptr && own->name() == name) {
        return *own;
      }
    }
  }
  throw std::logic_error(host.name() + " has no resource " + name);
}

HeldResource::HeldResource(Kernel& kernel, ResourceKeys keys, std::shared_ptr<Deadlocks> deadlocks)
    : kernel_(kernel), keys_(keys), deadlocks_(std::move(deadlocks)), loads_(keys.capacity) {}

ResourceState HeldResource::state(Time now) const {
  ResourceState state = loads_.state(now);
  state.name = name();
  state.holders = holders_.main_wait(std::max<Int128>(state.busy_ns, state.all_busy_ns));
  state.spans_instances = spans_instances(keys_.scope);
  state.key = {.path = keys_.capacity_key(name()), .value = static_cast<double>(keys_.capacity)};
  return state;
}

void HeldResource::report_notices(Notices& notices) const {
  if (was_too_small_) {
    notices.add(NoticeCode::kRejections,
                deadlocks_->name(),
                worded("Requests to {component} failed because their amount exceeds the whole "
                       "capacity of {resource}",
                       {{"component", deadlocks_->name()}, {"resource", name()}}));
  }
}

HeldResource::Claim::Claim(HeldResource& resource, const Options& options)
    : resource_(resource),
      key_(resource.keys_.scope == Scope::kKey ? options.key : 0),
      amount_(options.amount),
      own_(resource.pools_.try_emplace(key_, resource.kernel_, resource.keys_.capacity)
               .first->second),
      number_(resource.deadlocks_->add({resource.name(), &own_.pool, amount_, options.outer})) {
  ++own_.claims;
  resource.loads_.add(key_, resource.kernel_.now(), 0, 1);
}

Task<Status> HeldResource::Claim::take(Host& host, Duration timeout) {
  if (amount_ > own_.pool.maximum()) {
    resource_.was_too_small_ = true;
    co_return Status::kOverloaded;
  }
  if (own_.pool.has_room(amount_)) {
    lease_ = own_.pool.try_check_out(amount_);
  } else {
    resource_.deadlocks_->set_waiting(number_, true);
    lease_ = co_await own_.pool.check_out(host.tasks(), timeout, amount_);
    if (!lease_.held()) {
      co_return Status::kTimeout;
    }
    resource_.deadlocks_->set_waiting(number_, false);
  }
  resource_.loads_.add(key_, resource_.kernel_.now(), amount_, -1);
  co_return Status::kOk;
}

HeldResource::Claim::~Claim() {
  const Time now = resource_.kernel_.now();
  resource_.deadlocks_->remove(number_, now);
  resource_.loads_.add(key_, now, lease_.held() ? -amount_ : 0, lease_.held() ? 0 : -1);
  resource_.loads_.count(key_, lease_.held());
  lease_.release();
  if (--own_.claims == 0) {
    resource_.pools_.erase(key_);
  }
}

}  // namespace napkin::components
