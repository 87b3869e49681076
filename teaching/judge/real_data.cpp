// Each store that gets a write for each record must keep the records of all years, in each copy.
// The judge checks only that there are enough writes, and not that a store keeps what they wrote.

#include "teaching/judge/real_data.h"

#include <algorithm>
#include <cmath>
#include <functional>

#include "planning/changing_load.h"
#include "planning/cost/fixed_bill.h"
#include "sim/base/ranges.h"
#include "sim/component/price_list.h"
#include "teaching/questions/design_rules.h"

namespace napkin::planning {

namespace {

/// Some records are still on their way when a run ends.
constexpr double kNearlyAll = 0.9;
/// A list that drops old entries is an index, with an id and a time in each entry.
constexpr double kIndexEntryBytes = 16;

bool keeps_record(const std::string& operation, const questions::KindRules& rules) {
  return std::ranges::any_of(
      rules.keeps, [&operation](const std::string& name) { return operation.starts_with(name); });
}

double records_written(const ComponentResult& store, const questions::KindRules& rules) {
  double count = 0;
  for (const InstanceResult& instance : store.instances) {
    for (const InstanceOperation& operation : instance.operations) {
      count +=
          keeps_record(operation.name, rules) ? static_cast<double>(operation.tally.completed) : 0;
    }
  }
  return count;
}

using RecordShare = std::function<double(
    const ComponentModel&, const questions::KindRules&, const questions::RecordKeys&)>;

std::vector<RealStore> stores_by(const SystemModel& fleet,
                                 const questions::Question& question,
                                 const RecordShare& share_of) {
  if (!question.real || !question.real->data) {
    return {};
  }
  const questions::RecordKeys& data = *question.real->data;
  const auto record_bytes = static_cast<double>(question.real->bytes);

  std::vector<RealStore> stores;
  for (const ComponentModel& component : fleet.components()) {
    if (!questions::is_in_design(*component.part, question)) {
      continue;
    }
    const double share = share_of(component, *question.find_kind(component.part->kind), data);
    RealStore store{.component = component.name(),
                    .share = share < kNearlyAll ? share : 1,
                    .servers = component.instances};
    store.bytes = store.share * data.items * record_bytes;
    if (const auto length = questions::records_per_key(fleet, component);
        length && *length * data.keys < data.items) {
      store.length = length;
      store.bytes = store.share * *length * data.keys * kIndexEntryBytes;
      store.share *= *length * data.keys / data.items;
    }
    store.bytes *= static_cast<double>(component.copies.value);
    if (share > 0) {
      stores.push_back(std::move(store));
    }
  }
  std::ranges::sort(
      stores, {}, [](const RealStore& one) { return std::pair(-one.bytes_each(), one.component); });
  return stores;
}

}  // namespace

std::vector<RealStore> real_stores(const SystemModel& fleet,
                                   const questions::Question& question,
                                   const RunResult& healthy) {
  return stores_by(
      fleet, question, [&](const auto& component, const auto& rules, const auto& data) {
        const OperationResult* const made =
            find_in(healthy.operations, data.of, &OperationResult::name);
        const double records = made == nullptr ? 0 : static_cast<double>(made->tally.completed);
        const ComponentResult* const part =
            find_in(healthy.components, component.name(), &ComponentResult::name);
        return part == nullptr ? 0 : records_written(*part, rules) / std::max(records, 1.0);
      });
}

std::vector<RealStore> real_stores(const SystemModel& fleet,
                                   const questions::Question& question,
                                   const Traffic& traffic) {
  const std::vector<Traffic::Operation>& operations = traffic.operations();
  std::vector<std::size_t> reached = collected(traffic.sources(), &Traffic::Source::callee);
  for (std::size_t next = 0; next < reached.size(); ++next) {
    for (const Traffic::Callee& callee : operations[reached[next]].callees) {
      add_once(reached, callee.operation);
    }
  }
  return stores_by(fleet, question, [&](const auto& component, const auto& rules, const auto&) {
    const auto writes = [&](std::size_t index) {
      return operations[index].part->name == component.name() &&
             keeps_record(operations[index].profile->name, rules);
    };
    return std::ranges::any_of(reached, writes) ? 1.0 : 0.0;
  });
}

double share_of_records(const ScenarioPlan& plan, const questions::RecordKeys& data) {
  const Traffic traffic = traffic_between(plan, Time(0), plan.keys.run.duration, 1);
  double per_second = 0;
  for (const Traffic::Operation& operation : traffic.operations()) {
    per_second +=
        data.of.empty() || operation.profile->name == data.of ? operation.from_sources : 0;
  }
  return per_second > 0 ? per_second * to_seconds(plan.keys.run.duration) / data.items : 1;
}

double memory_of(const FleetCost& cost, const std::string& component) {
  const MachineCost* const paid = find_in(cost.machines, component, &MachineCost::name);
  const PriceItem* const type = paid == nullptr ? nullptr : find_machine_type(paid->type);
  return type != nullptr && type->machine ? type->machine->memory_bytes : HUGE_VAL;
}

void add_room(const SystemModel& products,
              const FleetCost& cost,
              const questions::RealKeys& real,
              std::vector<RealStore>& stores) {
  for (RealStore& store : stores) {
    const Product* const product = find_product(products.find(store.component)->product);
    store.is_in_memory = product != nullptr && product->is_in_memory;
    store.room =
        store.is_in_memory ? memory_of(cost, store.component) : static_cast<double>(real.disk);
  }
  std::ranges::sort(stores, {}, [](const RealStore& one) {
    return std::pair(-one.bytes_each() / one.room, one.component);
  });
}

Bill bill_of_design(const ScenarioPlan& fleet,
                    const questions::Question& question,
                    const PriceBook& prices,
                    const std::vector<RealStore>& stores) {
  const auto disks_of = [](const RealStore& store) {
    return PaidStorage{.subject = store.component,
                       .bytes = store.bytes_each(),
                       .times = store.servers,
                       .item = std::string(ProductPrice{}.storage),
                       .holder = store.component};
  };
  return fixed_bill(
      fleet,
      prices,
      [&](const ScenarioPlan::Part& part) { return questions::is_in_design(part, question); },
      collected(stores, disks_of));
}

bool keep_all(const std::vector<RealStore>& stores) {
  double share = 0;
  for (const RealStore& store : stores) {
    share += store.length ? 0 : store.share;
  }
  return share >= kNearlyAll;
}

}  // namespace napkin::planning
