#include "import/traces/cpu_split.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "sim/base/ranges.h"
#include "sim/random/math.h"
#include "sim/yaml/diagnostic.h"

namespace napkin::traced {

namespace {

/// The mean and the variance of a time.
struct Moments {
  double mean = 0;
  double variance = 0;
};

/// The approximation of Sakasegawa (1977) for the chance that all cores are busy.
double chance_to_wait(double utilisation, double cores) {
  return math::pow(utilisation, std::sqrt(2 * (cores + 1)) - 1);
}

/// On shared cores, work of any length takes so many times as long.
double stretch_of(const Processor& processor) {
  return processor.is_shared ? 1 + chance_to_wait(processor.utilisation, processor.cores) /
                                       (processor.cores * (1 - processor.utilisation))
                             : 1;
}

class CpuSplitter {
 public:
  CpuSplitter(const Requests& requests, const Facts& facts, Model& model)
      : requests_(requests),
        facts_(facts),
        model_(model),
        core_waits_(requests.components.size()) {}

  void split() {
    model_.processors.resize(requests_.components.size());
    for (std::size_t index = 0; index < requests_.components.size(); ++index) {
      add_work(index);
    }
    for (std::size_t index = 0; index < requests_.components.size(); ++index) {
      core_waits_[index] = model_.processors[index].is_known && !model_.processors[index].is_shared
                               ? core_wait_of(index)
                               : Moments();
    }
    for (Operation& operation : model_.operations) {
      for (Shape& shape : operation.shapes) {
        add_wait(operation, shape);
      }
    }
    for (Operation& operation : model_.operations) {
      take_first_work(operation);
    }
  }

 private:
  [[nodiscard]] double busy_cores(std::size_t component) const {
    return *facts_.components[component].cpu_seconds.value / requests_.seconds;
  }

  /// The number of traced requests that one sample of a shape stands for.
  static double weight_of(const Operation& operation) {
    double samples = 0;
    for (const Shape& shape : operation.shapes) {
      samples += static_cast<double>(shape.own.size());
    }
    return static_cast<double>(operation.visits) / samples;
  }

  void add_work(std::size_t index) {
    const ComponentFacts& known = facts_.components[index];
    const std::optional<double> cores =
        facts_.usable_cores(index, requests_.components[index].role);
    const std::optional<double> rate = facts_.rate(requests_);
    if (!known.cpu_seconds.value || !cores || !known.replicas.value || !rate ||
        requests_.seconds <= 0 || known.is_unlimited) {
      return;
    }
    Processor& processor = model_.processors[index];
    processor = {true, std::ceil(*cores), busy_cores(index) / *cores / *known.replicas.value};
    if (processor.utilisation >= 1) {
      Diagnostics diagnostics;
      diagnostics.error(
          known.cpu_seconds.place,
          fmt::format("{} has used {:.3g} cores, but its threads and cores allow {:.3g}",
                      requests_.components[index].name,
                      busy_cores(index),
                      *cores * *known.replicas.value),
          fmt::format("give the CPU seconds of the traced {:.3g}s, and check the replicas",
                      requests_.seconds));
      throw ScenarioError(diagnostics);
    }
    processor.is_shared = known.threads.value.value_or(kNoLimit) > processor.cores;
    // A limit of half a core is one core at half the speed.
    const double cpu = 1e9 * busy_cores(index) * static_cast<double>(requests_.entries) / *rate *
                       processor.cores / *cores;
    double local = 0;
    double replies = 0;
    for (const Operation& operation : model_.operations) {
      for (const Shape& shape : operation.shapes) {
        const double visits = operation.component == index
                                  ? weight_of(operation) * static_cast<double>(shape.own.size())
                                  : 0;
        local += visits * mean_of(shape.local);
        replies += shape.fails ? 0 : visits;
      }
    }
    local /= stretch_of(processor);
    const double share = (cpu >= local ? 1 : cpu / local) / stretch_of(processor);
    processor.after_reply = std::max(0.0, cpu - local) / std::max(replies, 1.0);
    for (Operation& operation : model_.operations) {
      for (Shape& shape : operation.shapes) {
        if (operation.component == index) {
          shape.work = collected(shape.local, [share](double time) { return share * time; });
        }
      }
    }
  }

  /// A wait is 0 or exponential.
  [[nodiscard]] Moments core_wait_of(std::size_t index) const {
    const Processor& processor = model_.processors[index];
    const std::string& machine = facts_.components[index].machine;
    double cores = processor.cores;
    double utilisation = processor.utilisation;
    if (!machine.empty() && facts_.machines.at(machine).value <= cores) {
      cores = *facts_.machines.at(machine).value;
      utilisation = 0;
      for (std::size_t other = 0; other < facts_.components.size(); ++other) {
        const bool shares =
            facts_.components[other].machine == machine && model_.processors[other].is_known;
        utilisation = std::min(0.95, utilisation + (shares ? busy_cores(other) / cores : 0));
      }
    }
    double sum = 0;
    double squares = 0;
    for (const Operation& operation : model_.operations) {
      for (const Shape& shape : operation.shapes) {
        for (const double work : operation.component == index ? shape.work : Samples()) {
          sum += work + processor.after_reply;
          squares += work * work + processor.after_reply * processor.after_reply;
        }
      }
    }
    const double chance = chance_to_wait(utilisation, cores);
    const double wait = squares / (2 * std::max(sum, 1.0)) / (cores * (1 - utilisation));
    return {chance * wait, chance * (2 - chance) * wait * wait};
  }

  /// The part of the first wait for a core that the own time of a callee cannot contain. The client
  /// spans of its callers contain it.
  [[nodiscard]] double wait_before_span(const Item& item) const {
    const Operation& callee = model_.operations[item.operation];
    if (requests_.components[callee.component].role != Role::kService || !item.is_awaited) {
      return 0;
    }
    const Shape& usual = callee.shapes.front();
    const double idle = std::max(0.0, mean_of(usual.own) - mean_of(usual.work));
    return std::max(0.0, core_waits_[callee.component].mean - idle - callee.queued_before) *
           std::max(std::min(mean_of(item.counts), 1.0),
                    mean_of(item.counts) / static_cast<double>(item.at_once));
  }

  /// An event loop ends a client span only when it is free, so the span contains that wait.
  [[nodiscard]] Moments wait_of_caller(const Operation& operation) const {
    const std::size_t caller = requests_.all[operation.requests.front()].caller;
    if (caller == kNoIndex || requests_.components[operation.component].role == Role::kService) {
      return {};
    }
    const std::size_t component = requests_.all[caller].component;
    return facts_.components[component].threads.value == 1 ? core_waits_[component] : Moments();
  }

  void add_wait(const Operation& operation, Shape& shape) const {
    const Moments& core = core_waits_[operation.component];
    const bool is_entry = 2 * operation.entries > operation.visits;
    const double queueings = (is_entry ? 0 : 1) + (operation.has_calls() ? 1 : 0);
    const double stretch = stretch_of(model_.processors[operation.component]);
    double taken = stretch * mean_of(shape.work) + queueings * core.mean;
    for (const Stage& stage : shape.stages) {
      double longest = 0;
      for (const Lane& lane : stage) {
        longest = std::max(
            longest,
            mean_of(collected(lane, [this](const Item& item) { return wait_before_span(item); })) *
                static_cast<double>(lane.size()));
      }
      taken += longest;
    }
    const double own = mean_of(shape.own);
    const Moments loop = wait_of_caller(operation);
    const double mean = own - taken - std::clamp(own - quantile_of(shape.own, 0.5), 0.0, loop.mean);
    if (mean < std::max(1000.0, 0.01 * own)) {
      return;
    }
    const double variance = variance_of(shape.own);
    if (taken == 0 && loop.mean == 0) {
      shape.wait = shape.own;
      return;
    }
    const double left = variance - stretch * stretch * variance_of(shape.work) -
                        queueings * core.variance - loop.variance;
    const double least = std::min(variance / (own * own), 0.1) * mean * mean;
    shape.wait = reshaped(shape.own, mean, std::max(left, least));
  }

  /// A request needs a core before it can call, and again when the replies have come.
  static void take_first_work(Operation& operation) {
    if (!operation.has_calls() || operation.shapes.front().work.empty()) {
      return;
    }
    operation.first_work = kNoLimit;
    for (const Shape& shape : operation.shapes) {
      operation.first_work = std::min(operation.first_work, quantile_of(shape.work, 0.1) / 3);
    }
    operation.first_work = std::max(operation.first_work, 1000.0);
    for (Shape& shape : operation.shapes) {
      for (double& work : shape.work) {
        work = std::max(0.0, work - operation.first_work);
      }
    }
  }

  const Requests& requests_;
  const Facts& facts_;
  Model& model_;
  std::vector<Moments> core_waits_;  // of each component
};

}  // namespace

void split_own_times(const Requests& requests, const Facts& facts, Model& model) {
  CpuSplitter(requests, facts, model).split();
}

}  // namespace napkin::traced
