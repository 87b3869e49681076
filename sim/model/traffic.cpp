#include "sim/model/traffic.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <string_view>
#include <utility>

#include <Eigen/SparseCore>
#include <Eigen/SparseLU>

#include "sim/base/ranges.h"

namespace napkin {

namespace {

/// Finds the operation that a reference names, as seen from a component.
class Callees {
 public:
  explicit Callees(const ScenarioPlan& plan) : plan_(plan), parts_(plan.part_index()) {}

  void add(std::size_t part, std::string_view name, std::size_t index) {
    indices_.emplace(std::pair(part, name), index);
  }

  /// A caller in `region` reaches the servers there, if there are some.
  /// Each operation comes with its share of the calls.
  [[nodiscard]] std::map<std::size_t, double> find(const ScenarioPlan::Part& caller,
                                                   std::size_t region,
                                                   const CallReference& to) const {
    const PartScope scope{caller.group, plan_.regions[region].name};
    const std::optional<std::size_t> part =
        to.empty() ? std::optional(static_cast<std::size_t>(&caller - plan_.parts.data()))
                   : parts_.resolve(to.component, scope);
    std::map<std::size_t, double> shares;
    if (!part) {
      return shares;
    }
    for (const auto& [receiver, share] : plan_.receivers(*part, region)) {
      const auto found = indices_.find(std::pair(receiver, std::string_view(to.operation)));
      if (found != indices_.end()) {
        shares.emplace(found->second, share);
      }
    }
    return shares;
  }

 private:
  const ScenarioPlan& plan_;
  PartIndex parts_;
  std::map<std::pair<std::size_t, std::string_view>, std::size_t> indices_;
};

/// Finds the targets of the calls of an operation. Instances in several regions, such as the
/// brokers of a queue, call the servers of their own regions.
void add_callees(const Callees& known, Traffic::Operation& operation) {
  const ScenarioPlan::Part& part = *operation.part;
  std::set<std::size_t> regions(part.spread.begin(), part.spread.end());
  if (regions.empty()) {
    regions.insert(part.region);
  }
  for (std::size_t call = 0; call < operation.profile->calls.size(); ++call) {
    std::map<std::size_t, Traffic::Callee> found;
    for (const std::size_t region : regions) {
      for (const auto& [callee, share] :
           known.find(part, region, operation.profile->calls[call].to)) {
        found.try_emplace(callee, Traffic::Callee{call, callee, region}).first->second.share +=
            share * share_in(part, region);
      }
    }
    for (const auto& [number, callee] : found) {
      operation.callees.push_back(callee);
    }
  }
}

/// The requests for each of the operations `indices`. `arriving` has, for all operations, the
/// requests that none of these causes. Empty if a loop of calls grows.
std::vector<double> solved_rates(const std::vector<Traffic::Operation>& operations,
                                 const std::vector<std::size_t>& indices,
                                 const std::vector<double>& arriving) {
  const auto size = static_cast<Eigen::Index>(indices.size());
  std::map<std::size_t, int> rows;
  Eigen::VectorXd from_outside(size);
  std::vector<Eigen::Triplet<double, int>> entries;
  for (int row = 0; row < size; ++row) {
    const std::size_t index = indices[static_cast<std::size_t>(row)];
    rows[index] = row;
    from_outside[row] = arriving[index];
    entries.emplace_back(row, row, 1.0);
  }
  for (int column = 0; column < size; ++column) {
    const Traffic::Operation& operation = operations[indices[static_cast<std::size_t>(column)]];
    for (const Traffic::Callee& callee : operation.callees) {
      if (const auto row = rows.find(callee.operation); row != rows.end()) {
        entries.emplace_back(row->second, column, -callee.calls);
      }
    }
  }
  Eigen::SparseMatrix<double> equations(size, size);
  equations.setFromTriplets(entries.begin(), entries.end());
  Eigen::SparseLU<Eigen::SparseMatrix<double>> solver(equations);
  if (solver.info() != Eigen::Success) {
    return {};  // each request of the loop causes exactly one other
  }
  const Eigen::VectorXd rates = solver.solve(from_outside);
  const bool is_finite =
      rates.allFinite() && rates.minCoeff() >= 0 && rates.maxCoeff() < Traffic::kEndless;
  return is_finite ? std::vector<double>(rates.begin(), rates.end()) : std::vector<double>();
}

/// The groups of operations that cause each other, each group after its callers. An operation
/// outside of all loops is a group of its own. This is the algorithm of Kosaraju and Sharir.
std::vector<std::vector<std::size_t>> loops_in_order(
    const std::vector<Traffic::Operation>& operations, const std::vector<std::size_t>& reached) {
  std::vector<std::vector<std::size_t>> callees(operations.size());
  std::vector<std::vector<std::size_t>> callers(operations.size());
  for (const std::size_t index : reached) {
    for (const Traffic::Callee& callee : operations[index].callees) {
      if (callee.calls > 0) {
        callees[index].push_back(callee.operation);
        callers[callee.operation].push_back(index);
      }
    }
  }
  std::vector<bool> is_seen(operations.size());
  std::vector<std::size_t> order;
  for (const std::size_t index : reached) {
    add_depth_first(callees, index, is_seen, order);
  }
  std::ranges::reverse(order);
  is_seen.assign(operations.size(), false);
  std::vector<std::vector<std::size_t>> loops;
  for (const std::size_t index : order) {
    if (!is_seen[index]) {
      add_depth_first(callers, index, is_seen, loops.emplace_back());
    }
  }
  return loops;
}

}  // namespace

void add_depth_first(const std::vector<std::vector<std::size_t>>& successors,
                     std::size_t first,
                     std::vector<bool>& is_seen,
                     std::vector<std::size_t>& order) {
  std::vector<std::pair<std::size_t, std::size_t>> way;  // an operation, and its next successor
  const auto enter = [&](std::size_t index) {
    if (!is_seen[index]) {
      is_seen[index] = true;
      way.emplace_back(index, 0);
    }
  };
  for (enter(first); !way.empty();) {
    auto& [index, next] = way.back();
    if (next < successors[index].size()) {
      enter(successors[index][next++]);
    } else {
      order.push_back(index);
      way.pop_back();
    }
  }
}

double rate_without_spikes(const LoadShape& load, const Profile::Source& source, Time now) {
  if (load.curve.empty()) {
    return source.per_second;
  }
  now = load.day > Duration{0} ? (now + load.day_start) % load.day : now;
  const auto after = std::ranges::upper_bound(load.curve, now, {}, &LoadShape::Point::at);
  if (after == load.curve.begin() || after == load.curve.end()) {
    return source.share * (after == load.curve.end() ? load.curve.back() : *after).rate;
  }
  const auto before = after - 1;
  const double part = to_seconds(now - before->at) / to_seconds(after->at - before->at);
  return source.share * (before->rate + part * (after->rate - before->rate));
}

double share_in(const ScenarioPlan::Part& part, std::size_t region) {
  return part.spread.empty() ? 1
                             : static_cast<double>(std::ranges::count(part.spread, region)) /
                                   static_cast<double>(part.spread.size());
}

Traffic::Traffic(const ScenarioPlan& plan, const Rate& rate, bool settles) : plan_(plan) {
  Callees callees(plan);
  for (const ScenarioPlan::Part& part : plan.parts) {
    for (const auto& cache : part.plan.profile.caches) {
      caches_.push_back({.part = &part, .profile = cache.get()});
    }
    first_.push_back(operations_.size());
    for (const Profile::Operation& operation : part.plan.profile.operations) {
      callees.add(first_.size() - 1, operation.name, operations_.size());
      operations_.push_back({.part = &part, .profile = &operation});
    }
  }
  for (Operation& operation : operations_) {
    add_callees(callees, operation);
    for (Callee& callee : operation.callees) {
      const Profile::Call& call = operation.profile->calls[callee.call];
      if (call.all_shards) {
        callee.share *=
            static_cast<double>(operations_[callee.operation].part->plan.profile.shards);
      }
      if (!operation.part->plan.profile.load && !operation.profile->forwards_reply) {
        callee.share *= operations_[callee.operation].profile->asked_share;
      }
    }
  }
  for (const ScenarioPlan::Part& part : plan.parts) {
    for (const Profile::Source& source : part.plan.profile.sources) {
      const std::optional<LoadShape>& load = part.plan.profile.load;
      const double per_second = rate && load ? rate(*load, source) : source.per_second;
      for (const auto& [callee, share] : callees.find(part, part.region, source.to)) {
        sources_.push_back({&part, callee, share * per_second, &source});
        operations_[callee].from_sources += share * per_second;
      }
    }
  }
  if (settles) {
    settle();
  }
}

std::span<const Traffic::Operation> Traffic::operations_of(const ScenarioPlan::Part& part) const {
  const auto number = static_cast<std::size_t>(&part - plan_.parts.data());
  return std::span(operations_).subspan(first_[number], part.plan.profile.operations.size());
}

std::vector<bool> Traffic::reached_from(const std::vector<std::size_t>& firsts) const {
  const auto successors = collected(
      operations_, [](const Operation& one) { return collected(one.callees, &Callee::operation); });
  std::vector<bool> is_seen(operations_.size());
  std::vector<std::size_t> order;
  for (const std::size_t first : firsts) {
    add_depth_first(successors, first, is_seen, order);
  }
  return is_seen;
}

/// The operations that requests from users reach, directly or through other operations.
std::vector<std::size_t> Traffic::reached() const {
  std::vector<bool> is_known(operations_.size());
  std::vector<std::size_t> found;
  const auto add = [&](std::size_t index) {
    if (!is_known[index]) {
      is_known[index] = true;
      found.push_back(index);
    }
  };
  for (std::size_t index = 0; index < operations_.size(); ++index) {
    if (operations_[index].from_sources > 0) {
      add(index);
    }
  }
  for (std::size_t next = 0; next < found.size(); ++next) {
    const Operation& operation = operations_[found[next]];
    for (const Callee& callee : operation.callees) {
      if (callee.calls > 0) {
        add(callee.operation);
      }
    }
  }
  return found;
}

/// Solves the traffic equations: the requests for an operation are those from users, and those that
/// the requests for other operations cause. If a loop of calls grows, no solution is positive
/// (theorem of Perron and Frobenius). Then each loop is solved alone, after all of its callers.
void Traffic::solve() {
  const std::vector<std::size_t> all = reached();
  if (all.empty()) {
    return;  // there are only closed loops
  }
  std::vector<double> arriving = collected(operations_, &Operation::from_sources);
  const std::vector<double> rates = solved_rates(operations_, all, arriving);
  is_finite_ = !rates.empty();
  for (std::size_t row = 0; row < rates.size(); ++row) {
    operations_[all[row]].requests = rates[row];
  }
  if (is_finite_) {
    return;
  }
  for (const std::vector<std::size_t>& loop : loops_in_order(operations_, all)) {
    const std::vector<double> own = solved_rates(operations_, loop, arriving);
    for (std::size_t row = 0; row < loop.size(); ++row) {
      Operation& operation = operations_[loop[row]];
      operation.requests = own.empty() ? kEndless : own[row];
      for (const Callee& callee : operation.callees) {
        const double times = callee.calls;
        arriving[callee.operation] +=
            own.empty() && times > 0 ? kEndless : operation.requests * times;
      }
    }
  }
}

}  // namespace napkin
