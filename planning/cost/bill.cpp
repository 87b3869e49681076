#include "planning/cost/bill.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <set>
#include <string_view>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "planning/changing_load.h"
#include "planning/cost/fleet_bill.h"
#include "planning/cost/paid_storage.h"
#include "planning/cost/transfer_rates.h"
#include "sim/base/numbers.h"
#include "sim/base/ranges.h"
#include "sim/component/machines.h"
#include "sim/model/managed_price.h"
#include "sim/model/traffic.h"
#include "sim/spec/part_owner.h"

namespace napkin::planning {

namespace {

constexpr double kGibibyte = 1024.0 * 1024 * 1024;
constexpr double kSecondsPerMonth = kSecondsPerDay * kDaysPerMonth;

struct BillSubject {
  std::string name;
  std::string component{};  ///< empty if no single component causes the cost
};

BillSubject of_component(const std::string& name) {
  return {name, name};
}

class BillWriter {
 public:
  BillWriter(const CompiledScenario& scenario, const PriceBook& prices, const BilledMonth& month)
      : plan_(scenario.plan),
        model_(plan_),
        workload_(*scenario.tree.workload),
        prices_(prices),
        month_(month),
        load_(plan_, month),
        rates_(month.run == nullptr ? forecast_transfers(load_.traffic())
                                    : measured_transfers(*month.run)),
        bill_{.currency = prices.currency(), .is_measured = month.run != nullptr} {}

  Bill write() && {
    add_machines();
    add_storage();
    add_requests();
    add_fees();
    add_replies();
    add_borders("between zones", "transfer.zone", &TransferRate::to_zones);
    add_borders("between regions", "transfer.region", &TransferRate::to_regions);
    add_balancer_units();
    if (!bill_.lines.empty()) {
      const std::string list =
          prices_.name().empty() ? "list prices" : "the prices of " + prices_.name();
      bill_.lines.push_back({"total",
                             "",
                             bill_.dollars * bill_.currency.per_dollar,
                             bill_.currency.unit(),
                             fmt::format("a month at {}, without tax", list)});
      add_omissions();
    }
    return std::move(bill_);
  }

 private:
  double add(BillSubject subject, std::string name, double dollars, std::string formula) {
    bill_.lines.push_back({std::move(subject.name),
                           std::move(name),
                           dollars * bill_.currency.per_dollar,
                           bill_.currency.unit(),
                           std::move(formula),
                           std::move(subject.component)});
    bill_.dollars += dollars;
    return dollars;
  }

  /// "$0.0816": the price of a unit, with up to five digits.
  [[nodiscard]] std::string price_text(double dollars, int digits = 5) const {
    return bill_.currency.with_unit(
        reports::shortest(round_to_digits(dollars * bill_.currency.per_dollar, digits)));
  }

  [[nodiscard]] double in_a_month(const std::string& part, double per_second) const {
    return per_second * kSecondsPerMonth * load_.factor_of(part);
  }

  /// The price of a unit, for a month that uses `bytes`.
  double price(std::string_view item, double bytes = 0) {
    add_once(bill_.items, std::string(item));
    return prices_.dollars(item, bytes / kGibibyte);
  }

  void add_machines() {
    const FleetBill fleet = fleet_bill(plan_, load_, prices_);
    bill_.machine_dollars = fleet.dollars;
    bill_.without_price = fleet.without_price;
    bill_.may_save = fleet.may_save;
    if (!fleet.unknown_sizes.empty()) {
      bill_.remarks.push_back(
          fmt::format("The machines of {} are a guess: only a run of the month's load shows how "
                      "the controller follows it.",
                      fmt::join(fleet.unknown_sizes, ", ")));
    }
    for (const auto& [machine, count] : fleet.entries) {
      if (!machine.type.empty()) {
        add_once(bill_.items, machine.type);
      }
      const bool is_shared = plan_.find_part(machine.name)->kind == Machines::kKind;
      add({machine.name, is_shared ? "" : machine.name},
          "machines",
          count * machine.dollars_per_hour * kHoursPerMonth,
          fmt::format("{} {} × {} an hour × {}h",
                      reports::shortest(std::round(100 * count) / 100),
                      machine.type.empty() ? "machines" : machine.type,
                      price_text(machine.dollars_per_hour),
                      kHoursPerMonth));
    }
  }

  void add_stored(BillSubject subject, double bytes, std::int64_t times, std::string_view item) {
    const double each = price(item, bytes);
    bill_.storage_dollars += add(std::move(subject),
                                 "storage",
                                 bytes * static_cast<double>(times) / kGibibyte * each,
                                 fmt::format("{}{} × {} a GiB ({})",
                                             times > 1 ? fmt::format("{} × ", times) : "",
                                             amount(bytes, "B"),
                                             price_text(each, 3),
                                             item));
  }

  static std::int64_t regions_of(const ScenarioPlan::Part& part) {
    return std::max<std::int64_t>(std::ssize(part.spread), 1);
  }

  /// Null if the provider does not charge for the operation.
  static const Profile::Charges::Requests* charge_of(const Traffic::Operation& operation) {
    const std::optional<Profile::Charges>& charges = operation.part->plan.profile.charges;
    return charges && is_in_system(*operation.part)
               ? find_in(charges->requests,
                         operation.profile->name,
                         &Profile::Charges::Requests::operation)
               : nullptr;
  }

  [[nodiscard]] bool adds_objects(const ScenarioPlan::Part& part) const {
    return std::ranges::any_of(
        load_.traffic().operations_of(part), [this](const Traffic::Operation& one) {
          return charge_of(one) != nullptr && charge_of(one)->stores && rate_of(one) > 0;
        });
  }

  void add_storage() {
    const auto grows = [this](const ScenarioPlan::Part& part) { return adds_objects(part); };
    for (const PaidStorage& one : paid_storage(plan_, model_, workload_, month_, grows)) {
      add_stored({one.subject, one.holder}, one.bytes, one.times, one.item);
      has_files_of_workload_ = has_files_of_workload_ || one.is_workload_file;
      if (!one.holder.empty()) {
        bill_.stored[one.holder] += one.used_bytes;
      }
    }
    if (bill_.storage_dollars == 0 && std::ranges::any_of(model_.components(), is_own_database)) {
      bill_.left_out.emplace_back("disks (planning.data gives their sizes)");
    }
  }

  /// Requests per second, as the run has counted them, or else by arithmetic.
  [[nodiscard]] double rate_of(const Traffic::Operation& operation) const {
    if (month_.run == nullptr) {
      return operation.requests;
    }
    std::int64_t requests = 0;
    for (const InstanceResult& instance :
         find_in(month_.run->components, operation.part->name, &ComponentResult::name)->instances) {
      const auto* const own =
          find_in(instance.operations, operation.profile->name, &InstanceOperation::name);
      requests += own == nullptr ? 0 : own->tally.arrived;
    }
    return month_.run->per_second(requests);
  }

  /// Each put is taken for a new object that stays. A month pays for half of its own ones.
  void add_new_objects(const Traffic::Operation& put) {
    const ScenarioPlan::Part& store = *put.part;
    const double per_second = rate_of(put) * request_size(load_.traffic(), put);
    const auto regions = static_cast<double>(regions_of(store));
    if (month_.run == nullptr) {
      rates_[store.name].to_regions += per_second * (regions - 1);
    }
    if (has_files_of_workload_) {
      return;
    }
    if (per_second <= 0) {
      add_once(bill_.left_out, "the new objects of " + store.name);
      return;
    }
    const double added = in_a_month(store.name, per_second);
    const double bytes = added * ((1 + month_.data.load_months) / month_.data.load - 0.5);
    const Profile::Charges& charges = *store.plan.profile.charges;
    const auto cost = [&](double all) {
      return regions * all / kGibibyte * price(charges.storage_item, all);
    };
    bill_.transfer_dollars +=
        add(of_component(store.name),
            "new objects",
            cost(charges.stored_bytes + bytes) - cost(charges.stored_bytes),
            fmt::format("{} × {} in the middle of the month", regions, amount(bytes, "B")));
    bill_.remarks.push_back(
        fmt::format("{} grows by {} a month if each put is a new object that stays.",
                    store.name,
                    amount(added, "B")));
  }

  /// Services that are paid by use.
  void add_requests() {
    for (const Traffic::Operation& operation : load_.traffic().operations()) {
      if (const std::string item = price_of(plan_, *operation.part).requests;
          !item.empty() && is_in_system(*operation.part)) {
        // Each consumer has a queue of its own, to which a message is sent, received and deleted.
        add_requests(
            operation, item, std::max<std::int64_t>(3 * std::ssize(operation.profile->calls), 1));
      }
      const Profile::Charges::Requests* const charge = charge_of(operation);
      if (charge == nullptr || rate_of(operation) <= 0) {
        continue;
      }
      add_requests(operation, charge->item, charge->stores ? regions_of(*operation.part) : 1);
      if (charge->stores) {
        add_new_objects(operation);
      }
    }
  }

  void add_requests(const Traffic::Operation& operation,
                    std::string_view item,
                    std::int64_t times) {
    const double requests =
        in_a_month(operation.part->name, rate_of(operation)) * static_cast<double>(times);
    const double each = price(item);
    bill_.transfer_dollars +=
        add(of_component(operation.part->name),
            operation.profile->name + " requests",
            requests / 1e6 * each,
            fmt::format("{} a month × {} a million", amount(requests, ""), price_text(each)));
  }

  void add_fees() {
    std::set<std::string> paid;
    for (const ComponentModel& component : model_.components()) {
      const Profile::Charges charges = component.profile().charges.value_or(Profile::Charges{});
      if (!charges.monthly_item.empty() && paid.insert(component.key).second) {
        bill_.transfer_dollars += add(of_component(billed_name(component)),
                                      "fee",
                                      price(charges.monthly_item),
                                      charges.monthly_item);
      }
      if (!charges.left_out.empty()) {
        add_once(bill_.left_out, charges.left_out);
      }
    }
  }

  /// The first tier of the data that a part sends to users; empty for the usual or a written price.
  [[nodiscard]] std::string sent_item_of(const std::string& name) const {
    const ComponentModel& part = *model_.find(name);
    const bool is_written = part.transfer_price && part.transfer_price->is_written;
    return part.profile().charges && !is_written ? part.profile().charges->sent_item : "";
  }

  void add_sent(BillSubject subject, double bytes, double dollars, bool is_decimal = false) {
    if (bytes > 0) {
      bill_.transfer_dollars +=
          add(std::move(subject),
              "data sent",
              dollars,
              fmt::format("{} a month × {} a {}",
                          amount(bytes, "B"),
                          price_text(dollars / bytes * (is_decimal ? 1e9 : kGibibyte), 3),
                          is_decimal ? "GB" : "GiB"));
    }
  }

  /// The workload describes all users, also if the components stand for a part of the system. So
  /// its replies count if it has their sizes. Data with a price of its own gets its own line.
  void add_replies() {
    double others = 0;
    for (const auto& [name, operation] : workload_.operations()) {
      const double bytes = workload_.average_rate(operation) * kSecondsPerMonth *
                           static_cast<double>(operation.reply_bytes) * month_.workload;
      workload_replies_ += bytes;
      if (operation.transfer_price) {
        add_sent({name}, bytes, bytes / 1e9 * *operation.transfer_price, true);
      } else {
        others += bytes;
      }
    }
    std::map<std::string, double> volumes;  // the edges of a CDN reach a tier together
    for (const auto& [name, rate] : rates_) {
      volumes[sent_item_of(name)] += in_a_month(name, rate.to_users);
    }
    for (const auto& [name, rate] : workload_replies_ > 0 ? TransferRates() : rates_) {
      const double bytes = in_a_month(name, rate.to_users);
      if (const std::string item = sent_item_of(name); !item.empty()) {
        add_sent(of_component(name), bytes, bytes / kGibibyte * price(item, volumes[item]));
      } else if (const std::optional<Fact<double>>& own = model_.find(name)->transfer_price) {
        add_sent(of_component(name), bytes, bytes / 1e9 * own->value, true);
      } else {
        others += bytes;
      }
    }
    add_sent(
        {"replies"}, others, others / kGibibyte * price("transfer.internet.first_10tb", others));
  }

  void add_borders(std::string subject, std::string_view item, double TransferRate::* border) {
    double bytes = 0;
    for (const auto& [name, rate] : rates_) {
      bytes += in_a_month(name, rate.*border);
    }
    add_sent({std::move(subject)}, bytes, bytes > 0 ? bytes / kGibibyte * price(item) : 0);
  }

  void add_balancer_units() {
    double to_users = 0;
    for (const auto& [name, rate] : rates_) {
      to_users += rate.to_users;
    }
    for (const auto& [name, rate] : rates_) {
      const std::string unit = price_of(plan_, *plan_.find_part(name)).unit;
      if (unit.empty() || rate.to_users <= 0) {
        continue;
      }
      const double bytes = workload_replies_ > 0 ? workload_replies_ * rate.to_users / to_users
                                                 : in_a_month(name, rate.to_users);
      const double each = price(unit);
      bill_.transfer_dollars +=
          add(of_component(name),
              "units",
              bytes / kGibibyte * each,
              fmt::format("{} a month × {} a GiB", amount(bytes, "B"), price_text(each)));
      add_once(bill_.left_out, "units of a balancer for its connections and rules");
    }
  }

  void add_omissions() {
    if (month_.run == nullptr && !plan_.parts.empty()) {
      bill_.left_out = joined(std::move(bill_.left_out), unknown_transfers(load_.traffic()));
      bill_.left_out.emplace_back("other messages that only a run counts");
    }
    if (month_.run != nullptr &&
        std::ranges::any_of(month_.run->timeline, &TimelineEvent::is_fault)) {
      bill_.remarks.emplace_back("The data sent is that of this run, with its faults.");
    }
    if (has_daily_load(plan_)) {
      bill_.remarks.emplace_back("The bill is for whole days of 24 hours, with their nights.");
    }
    bill_.left_out = joined(std::move(bill_.left_out),
                            {"backups", "logs", "NAT gateways", "test systems", "support"});
  }

  const ScenarioPlan& plan_;
  SystemModel model_;
  const Workload& workload_;
  const PriceBook& prices_;
  const BilledMonth& month_;
  MonthlyLoad load_;
  TransferRates rates_;
  double workload_replies_ = 0;  // bytes in a month
  bool has_files_of_workload_ = false;
  Bill bill_;
};

}  // namespace

Bill monthly_bill(const CompiledScenario& scenario,
                  const PriceBook& prices,
                  const BilledMonth& month) {
  return BillWriter(scenario, prices, month).write();
}

std::vector<std::string> notes_of(const Bill& bill) {
  std::vector<std::string> notes = bill.remarks;
  if (!bill.without_price.empty()) {
    notes.push_back(fmt::format("Without a price: {}.", fmt::join(bill.without_price, ", ")));
  }
  if (!bill.left_out.empty()) {
    notes.push_back(fmt::format("Not in the bill: {}.", fmt::join(bill.left_out, ", ")));
  }
  return notes;
}

}  // namespace napkin::planning
