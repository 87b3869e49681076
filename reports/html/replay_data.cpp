#include "reports/html/replay_data.h"

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "reports/html/chart.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"
#include "sim/stats/fullness.h"

namespace napkin::reports::html {

namespace {

constexpr std::size_t kShownInstancesMax = 1500;  // of all components
constexpr std::size_t kInsideViewsMax = 16;

/// Busy percent and waiting requests for each window. Nothing if the resource was always idle.
std::optional<Json> resource_json(const ResourceResult& resource) {
  std::vector<std::int64_t> busy;
  std::vector<std::int64_t> waiting;
  busy.reserve(resource.busy.size());
  waiting.reserve(resource.queue.size());
  const auto capacity = static_cast<double>(std::max<std::int64_t>(resource.capacity, 1));
  for (std::size_t index = 0; index < resource.busy.size(); ++index) {
    const double share = std::min(resource.busy.average(index) / capacity, 1.0);
    busy.push_back(std::llround(100 * share));
  }
  for (std::size_t index = 0; index < resource.queue.size(); ++index) {
    waiting.push_back(std::llround(resource.queue.average(index)));
  }
  const auto is_used = [](std::int64_t value) { return value > 0; };
  if (std::ranges::none_of(waiting, is_used)) {
    waiting.clear();
  }
  if (busy.empty() || (resource.role != ResourceRole::kHardware && waiting.empty() &&
                       std::ranges::none_of(busy, is_used))) {
    return std::nullopt;
  }
  return Json::Object{{"name", printable(resource.name)},
                      {"start", page_seconds(resource.busy.windows().begin_of(0))},
                      {"width", page_seconds(resource.busy.windows().width())},
                      {"busy", busy},
                      {"waiting", waiting}};
}

/// `recorded` may be null.
Json instance_json(const InstanceResult& instance, const Replay::Instance* recorded) {
  Json::Array resources;
  for (const ResourceResult& resource : instance.resources) {
    if (std::optional<Json> one = resource_json(resource)) {
      resources.push_back(std::move(*one));
    }
  }
  Json::Object object{{"address", printable(instance.address)},
                      {"resources", std::move(resources)}};
  if (recorded != nullptr) {
    Json::Array conditions;
    for (const auto& [frame, condition] : recorded->conditions) {
      conditions.emplace_back(Json::Array{std::uint64_t{frame}, static_cast<int>(condition)});
    }
    object.emplace("conditions", std::move(conditions));
    object.emplace("region", printable(recorded->region));
    object.emplace("zone", recorded->zone);
  }
  return object;
}

/// At most `count` instances. Those whose condition changed come first, then the busiest.
Json instances_json(const ComponentResult& component, const Replay::Part& part, std::size_t count) {
  std::map<std::string, const Replay::Instance*> recorded;
  for (const Replay::Instance& instance : part.instances) {
    recorded.emplace(instance.address, &instance);
  }
  std::vector<const InstanceResult*> shown =
      collected(component.instances, [](const InstanceResult& one) { return &one; });
  if (shown.size() > count) {
    std::ranges::sort(shown, {}, [&recorded](const InstanceResult* one) {
      const Replay::Instance* const known = recorded[one->address];
      const ResourceResult* const busiest = one->busiest_resource();
      return std::tuple(known == nullptr || known->conditions.size() < 2,
                        busiest == nullptr ? 0 : -busiest->utilisation,
                        one);
    });
    shown.resize(count);
    std::ranges::sort(shown);
  }
  return collected(shown, [&recorded](const InstanceResult* one) {
    return instance_json(*one, recorded[one->address]);
  });
}

/// The largest number of instances for each component with which all fit into the page.
std::size_t instances_of_each(const SystemPicture& picture) {
  const auto total = [&picture](std::size_t each) {
    std::size_t sum = 0;
    for (const SystemPicture::Component& component : picture.components) {
      sum += std::min(each, component.instances);
    }
    return sum;
  };
  std::size_t each = 512;
  while (total(each) > kShownInstancesMax) {
    each /= 2;
  }
  return each;
}

Json main_series_json(const NamedSeries& series) {
  return Json::Object{
      {"name", printable(series.name)},
      {"unit", printable(series.unit)},
      {"times",
       collected(series.times_ns,
                 [](std::int64_t time) { return page_seconds(std::chrono::nanoseconds{time}); })},
      {"values", collected(series.values, rounded_for_page)}};
}

Json components_json(const RunResult& result, const SystemPicture& picture) {
  const std::size_t each = instances_of_each(picture);
  const Replay::Part none;
  std::size_t views = 0;
  Json::Array components;
  for (const SystemPicture::Component& drawn : picture.components) {
    const ComponentResult& component =
        *find_in(result.components, drawn.name, &ComponentResult::name);
    const Replay::Part* const found = find_in(result.replay.parts, drawn.name, &Replay::Part::name);
    const Replay::Part& part = found == nullptr ? none : *found;
    views += part.insides.empty() && part.rings.empty() ? 0 : 1;
    const Replay::Part& inner = views > kInsideViewsMax ? none : part;
    std::vector<std::string> names;
    Json insides = insides_json(inner, names);
    components.emplace_back(
        Json::Object{{"name", printable(drawn.name)},
                     {"kind", printable(drawn.kind)},
                     {"region", printable(part.region)},
                     {"tag", printable(drawn.tag)},
                     {"note", printable(drawn.note)},
                     {"isBad", drawn.frame == SystemPicture::Component::Frame::kBad},
                     {"count", std::uint64_t{drawn.instances}},
                     {"instances", instances_json(component, part, each)},
                     {"series", collected(component.series, main_series_json)},
                     {"insides", std::move(insides)},
                     {"names", names},
                     {"rings", rings_json(inner)}});
  }
  return components;
}

/// The growth of a total from frame to frame; empty if it stays 0.
Json growth_json(const std::vector<std::int64_t>& totals) {
  Json::Array steps;
  for (std::size_t frame = 0; frame < totals.size() && totals.back() > 0; ++frame) {
    steps.emplace_back(totals[frame] - (frame == 0 ? 0 : totals[frame - 1]));
  }
  return steps;
}

/// The calls of the scenario, and all others that the run has seen.
Json calls_json(const RunResult& result, const SystemPicture& picture) {
  std::map<std::string, std::uint64_t> numbers;
  for (const SystemPicture::Component& component : picture.components) {
    numbers.emplace(component.name, numbers.size());
  }
  const Replay::Traffic none;
  std::map<std::pair<std::string, std::string>, const Replay::Traffic*> calls;
  for (const auto& call : picture.graph.calls) {
    calls[call] = &none;
  }
  for (const Replay::Traffic& traffic : result.replay.traffic) {
    calls[{traffic.caller, traffic.called}] = &traffic;
  }
  Json::Array all;
  for (const auto& [ends, traffic] : calls) {
    if (numbers.contains(ends.first) && numbers.contains(ends.second)) {
      all.emplace_back(Json::Object{{"from", numbers.at(ends.first)},
                                    {"to", numbers.at(ends.second)},
                                    {"sent", growth_json(traffic->sent)},
                                    {"failed", growth_json(traffic->failed)}});
    }
  }
  return all;
}

/// Each window of the operation in question as [since, until, answered, failed].
Json requests_json(const RunView& view) {
  return collected(view.windows, [](const OperationWindow& window) {
    return Json(Json::Array{
        page_seconds(window.since), page_seconds(window.until), window.completed, window.failed});
  });
}

}  // namespace

Json replay_json(const RunView& view, const SystemPicture& picture) {
  const RunResult& result = *view.result;
  const auto band_json = [](const Band& band) {
    return Json(Json::Object{{"since", page_seconds(band.since)},
                             {"until", page_seconds(band.until)},
                             {"text", printable(band.text)}});
  };
  Json::Object replay{
      {"duration", page_seconds(result.duration)},
      {"warmUp", page_seconds(result.warm_up)},
      {"warm", kAdvisedUse},
      {"full", kFull},
      {"times", collected(result.replay.times, page_seconds)},
      {"bands", collected(view.bands, band_json)},
      {"marks", marks_json(view)},
      {"marksLeftOut", result.decisions_left_out},
      {"operation", view.operation == nullptr ? "" : printable(view.operation->name)},
      {"requests", requests_json(view)},
      {"components", components_json(result, picture)},
      {"calls", calls_json(result, picture)}};
  if (!result.skipping.spans.empty()) {
    replay.emplace("skipped", skipped_json(result.skipping.spans));
  }
  return replay;
}

}  // namespace napkin::reports::html
