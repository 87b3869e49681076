#include "reports/teaching/real_size_text.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/base/numbers.h"
#include "sim/base/ranges.h"

namespace napkin::reports {

std::string real_load_text(const planning::JudgedRound& round) {
  const auto busy = [](const planning::RealLoad& load) {
    return fmt::format("{}.{} would be {:.0f}% {}",
                       load.component,
                       load.resource,
                       std::ceil(100 * load.busy),
                       load.is_room ? "full" : "busy");
  };
  if (round.verdict == Verdict::kMet) {
    return busy(round.loads.front());
  }
  if (const planning::RealLoad& load = round.loads.front(); load.full_after) {
    constexpr double kDay = 86'400;
    return fmt::format(
        "At the real size, {} would be full after {} of the peak: the story has {} times as many "
        "items as its {} allows.",
        load.component,
        *load.full_after > 2 * kDay ? fmt::format("{:.0f} days", *load.full_after / kDay)
                                    : duration(1e9 * *load.full_after),
        with_prefix(load.busy),
        load.resource);
  }
  const double most = round.busy_max;
  std::vector<std::string> full;
  for (const planning::RealLoad& load : round.loads) {
    if (load.busy > most && full.size() < 3) {
      full.push_back(busy(load) + (load.is_concentrated ? " on its busiest server" : ""));
    }
  }
  std::string text =
      fmt::format("{}, {}; the limit is {:.0f}%.",
                  round.has_survivors ? "Without " + round.fault.target + " at the real peak"
                                      : "At the real size",
                  fmt::join(full, "; "),
                  100 * most);
  if (round.loads.front().resource == "log") {
    text += " A replica applies its log of writes on one core.";
  }
  for (const planning::CacheHits& cache : round.caches) {
    text += fmt::format(" {}, {} hits at most {:.0f}%.",
                        round.has_survivors ? "After this loss" : "With the story's keys",
                        cache.name,
                        std::ceil(100 * cache.ratio));
  }
  return text;
}

std::string real_data_text(const planning::DesignVerdict& verdict,
                           const planning::JudgedRound& round) {
  const questions::RealKeys& real = verdict.question->real.value();
  const questions::RecordKeys& data = real.data.value();
  if (!planning::keep_all(verdict.stores)) {
    std::string text = fmt::format("No store keeps a record of each {}.", data.of);
    for (const planning::RealStore& store : verdict.stores) {
      text += store.length
                  ? fmt::format(" {} keeps {:.0f} for a key, which gets {:.0f}.",
                                store.component,
                                *store.length,
                                std::ceil(data.items / data.keys))
                  : fmt::format(" {} gets {:.0f}% of them.", store.component, 100 * store.share);
    }
    return text;
  }
  const planning::RealStore& store = verdict.stores.front();
  const std::string text = fmt::format(
      "{} would have {} on each server", store.component, decimal_bytes(store.bytes_each()));
  return round.verdict == Verdict::kMet
             ? text
             : fmt::format("{}; {} {}.",
                           text,
                           store.is_in_memory ? "its product keeps all data in memory, which has"
                                              : "the largest disk has",
                           decimal_bytes(store.room));
}

std::vector<std::string> real_size_hints(const planning::DesignVerdict& verdict,
                                         const planning::JudgedRound& round) {
  if (round.flaw == planning::RoundFlaw::kRealLoad) {
    const planning::RealLoad& load = round.loads.front();
    const std::string need = fmt::format(
        "{}.{} needs {:.1f} times its capacity, or less work.{}",
        load.component,
        load.resource,
        std::ceil(10 * load.busy / round.busy_max) / 10,
        std::ranges::any_of(round.loads,
                            [&](const planning::RealLoad& one) {
                              return one.component == load.component && one.resource == "log" &&
                                     one.busy > round.busy_max;
                            })
            ? " Only shards add capacity to a log. If its kind has no shards, send it fewer writes."
            : "");
    if (load.full_after) {
      return {
          fmt::format("{} has room for the items of a short run, but not for those of the story.",
                      load.component),
          "A full Bloom filter takes each new key for a known one, and short codes run out. Size "
          "the structure for all items, or use one without a limit."};
    }
    if (round.has_survivors) {
      return {find_in(round.caches, round.fault.part, &planning::CacheHits::name) != nullptr &&
                      load.component != round.fault.part
                  ? "The keys of a lost cache server all miss at once. Spread them over more "
                    "servers, or let the store carry these misses."
                  : "The servers that remain must carry the whole peak. Size each part for the "
                    "loss of its fullest zone, and for the misses of a lost cache.",
              need};
    }
    if (!round.missing.empty() && !load.is_room && !load.is_concentrated) {
      return joined(round.hints, {need});
    }
    if (load.is_concentrated) {
      return joined({fmt::format("A few servers of {} do most of its work.", load.component)},
                    round.hints);
    }
    if (load.is_room) {
      return {load.resource == "memory"
                  ? "Each user who is online holds a connection, and each connection takes memory."
                  : "While its consumers stop, a queue must keep all messages that arrive. Its "
                    "length counts for each partition."};
    }
    return {need,
            "Multiply the story's requests in a second by the time for which each one uses the "
            "resource."};
  }
  if (!planning::keep_all(verdict.stores)) {
    return {
        "Caches, queues, counters and short lists forget. Write each record to a store that keeps "
        "it."};
  }
  const planning::RealStore& store = verdict.stores.front();
  return {store.is_in_memory
              ? "Memory suits the data that is read often. All records need a store with disks."
              : "A replica has all data of its primary. Only shards, or more nodes than copies, "
                "divide it.",
          fmt::format("With its copies, {} has {}. That needs at least {:.0f} servers.",
                      store.component,
                      decimal_bytes(store.bytes),
                      std::ceil(store.bytes / store.room))};
}

}  // namespace napkin::reports
