#include "sim/spec/control.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include <fmt/format.h>

#include "sim/component/component_kind.h"
#include "sim/script/script_keys.h"
#include "sim/spec/scaling_rules.h"
#include "sim/spec/timeline_check.h"

namespace napkin {

void declare(Declaration<StepRules>& keys) {
  keys.about("Damping of a controller in one direction");
  keys.duration("window", &StepRules::window)
      .otherwise("0s")
      .help(
          "stabilisation window: the size changes only as far as all recommendations of this time "
          "agree")
      .setting()
      .less("", "the size may swing")
      .usual("", "1h");
  keys.count("instances", &StepRules::instances)
      .at_most(10000)
      .help("most instances to add or remove in a period; default: no limit")
      .setting()
      .more("", "the size may swing")
      .lumps(Lumping::kSteady);
  keys.ratio("share", &StepRules::share)
      .at_most("100000%")
      .help("the same as a share of the instances; with both limits, the larger one applies")
      .setting()
      .more("", "the size may swing")
      .lumps(Lumping::kSteady);
  keys.duration("per", &StepRules::per)
      .more_than("0s")
      .otherwise("15s")
      .help("with instances or share: the period")
      .setting()
      .less("", "the size may swing")
      .usual("", "1h");
  keys.count("up_to", &StepRules::up_to)
      .at_least(1)
      .at_most(10000)
      .help("in scale_up: a size that these limits always allow; default: none")
      .setting()
      .more("", "the size may swing")
      .lumps(Lumping::kSteady);
  keys.go_with({"per", "up_to"}, {"instances", "share"});
}

void declare(Declaration<ScalingRules>& keys) {
  keys.about("How a controller changes a number of instances");
  keys.object("scale_up", &ScalingRules::up).help("with keep or script: delays and limits growth");
  keys.object("scale_down", &ScalingRules::down)
      .help("with keep or script: delays and limits shrinking");
  keys.check([](const ScalingRules& rules, const KeyPlaces& places) {
    if (rules.down && rules.down->up_to) {
      places.error("scale_down", "up_to has no effect in scale_down", "remove up_to");
    }
  });
  keys.duration("replace_after", &ScalingRules::replace_after)
      .optional()
      .help(
          "an instance that is silent for this time is replaced; a crashed process is replaced at "
          "the next interval; default: 30s")
      .setting()
      .less("fault", "a short pause replaces an instance")
      .usual("1s", "1h");
}

namespace {

constexpr double kSizeMax = 10'000;
constexpr double kTolerance = 0.1;

bool is_near_one(double ratio) {
  return std::abs(ratio - 1) <= kTolerance + 1e-9;
}

/// Ignores an excess of up to 0.01 instances.
double rounded_up(double instances) {
  return std::ceil(instances - 0.01);
}

struct ControllerKeys {
  Duration every{0};
  std::optional<Duration> scrape;
  bool is_kubernetes = false;
  Node watch;
  MemberAddress change;
  Duration takes{0};
  Duration cool_down{0};
  Node keep;
  Node below;
  Node above;
  Node add;
  Node otherwise;
  Node script;
  Node with;
  bool resumes = false;
  Node from;
  Node to;
  ScalingRules scaling;
};

/// Has no hosts, and no request is sent to it: the simulation reads the measure and makes the
/// changes, see sim/run/controllers.h.
class Controller final : public Component {
 public:
  static constexpr std::string_view kKind = "controller";
  using Options = ControllerKeys;

  static Profile profile(const Options&) { return {}; }

  Controller(const ComponentContext& context, const Options& options)
      : Component(context), scaling_(options.scaling) {}

  [[nodiscard]] const ScalingRules& scaling() const { return scaling_; }

  Endpoint* route(const Request&, Host&, const Endpoint*) override { return nullptr; }

  [[nodiscard]] bool varies() const override { return true; }

  /// The controllers of the simulation have the conditions.
  void limit_jump(JumpLimit& /*limit*/) const override {}

 private:
  ScalingRules scaling_;
};

void check_rules(const ControllerKeys& keys, const KeyPlaces& places) {
  const bool chooses = keys.keep || keys.script;
  const int rules =
      int{bool{keys.keep}} + int{bool{keys.below}} + int{bool{keys.above}} + int{bool{keys.script}};
  if (rules != 1) {
    places.error(
        "watch", "expected one of keep, below, above and script", "for example, write keep: 60%");
  }
  if (chooses && (keys.add || keys.otherwise)) {
    places.error(keys.keep ? "keep" : "script",
                 keys.keep ? "keep chooses the size itself" : "the script chooses the value itself",
                 "remove add and otherwise");
  }
  if (!chooses && !keys.add && !keys.otherwise) {
    places.error(
        "change", "nothing changes", "write add, otherwise, or both: add: 5%, otherwise: 0%");
  }
  if (!chooses && keys.scaling.up) {
    places.error("scale_up", "scale_up needs keep", "remove scale_up");
  }
  if (!chooses && keys.scaling.down) {
    places.error("scale_down", "scale_down needs keep", "remove scale_down");
  }
  if (keys.with && !keys.script) {
    places.error("with", "with needs script", "remove with");
  }
  if (keys.resumes && !keys.add) {
    places.error("resumes", "resumes needs add", "write add, or remove resumes");
  }
  if (keys.add && !keys.from) {
    places.error("add", "the first value is missing", "for example, write from: 5%");
  }
}

void declare_intervals(Declaration<ControllerKeys>& keys) {
  keys.duration("every", &ControllerKeys::every)
      .at_least("1ms")
      .otherwise("15s")
      .help("interval; the measure covers the time since the last one")
      .setting()
      .less()
      .usual("100ms", "1h");
  keys.duration("scrape", &ControllerKeys::scrape)
      .help(
          "the measure is sampled at this interval, and each decision uses the last sample; "
          "with 0s, as by default, it is up to date")
      .setting()
      .less("", "more metrics are collected")
      .usual("10s", "1h");
}

void declare(Declaration<ControllerKeys>& keys) {
  keys.about(
      "Reads a measure at intervals and changes the size or a setting of a component: for "
      "autoscaling, canary releases and load tests");
  declare_intervals(keys);
  keys.choice<bool>(
          "rules", &ControllerKeys::is_kubernetes, {{"plain", false}, {"kubernetes", true}})
      .otherwise("plain")
      .help(
          "kubernetes: it does not believe the utilisation of young pods, goes straight to from, "
          "removes pods that are not ready first, and replaces a hung pod only if you write "
          "replace_after")
      .design();
  keys.node("watch", &ControllerKeys::watch)
      .required()
      .help("a measure, such as utilisation(web), p99(view) or length(orders)");
  keys.key("change", &ControllerKeys::change, member_address("setting", "change: web.replicas"))
      .required()
      .help("a number of instances, such as web.replicas, or a setting, such as web.canary");
  keys.node("keep", &ControllerKeys::keep)
      .help(
          "the wanted value of the measure, by the number of instances; of a length: for each; of "
          "a utilisation also the busy cores of each, such as 200m")
      .setting()
      .less("", "more servers run");
  keys.node("below", &ControllerKeys::below).help("the measure must be below this value");
  keys.node("above", &ControllerKeys::above).help("the measure must be above this value");
  keys.node("add", &ControllerKeys::add)
      .help("what to add after each interval in which below or above holds");
  keys.node("otherwise", &ControllerKeys::otherwise)
      .help("the value when below or above does not hold; by default the last one stays");
  keys.node("script", &ControllerKeys::script).help(kHelpOfScript);
  keys.node("with", &ControllerKeys::with).help(kHelpOfWith);
  keys.boolean("resumes", &ControllerKeys::resumes)
      .otherwise("false")
      .help(
          "false: the controller ends when below or above does not hold, as a canary release does; "
          "true: it adds again as soon as that holds, as a throttle does")
      .design();
  keys.node("from", &ControllerKeys::from)
      .help("the lowest value; a setting begins with it")
      .capacity();
  keys.node("to", &ControllerKeys::to).help("the highest value").capacity();
  keys.duration("takes", &ControllerKeys::takes)
      .otherwise("0s")
      .help("until new instances get requests, such as the boot time")
      .given();
  keys.duration("cool_down", &ControllerKeys::cool_down)
      .otherwise("1min")
      .help("after a change, the number of instances does not fall for this time")
      .setting()
      .less("", "the size may swing")
      .usual("", "1h");
  keys.include(&ControllerKeys::scaling);
  keys.check(
      [](const ControllerKeys& given, const KeyPlaces& places) { check_rules(given, places); });
}

const ComponentRegistration<Controller> registration;

/// The keys of a controller. Their mistakes were reported when the component was read.
ControllerKeys keys_of(const ScenarioPlan::Part& part, const ReadContext& context) {
  Diagnostics known;
  return declaration_of<ControllerKeys>().read(part.node, {known, context.names});
}

/// Reads one controller.
class ControllerReader {
 public:
  ControllerReader(const ScenarioPlan::Part& part, const TimelineCheck& check)
      : part_(part), check_(check), keys_(keys_of(part, check.context())) {
    keys_.change.component = own_copy(keys_.change.component);
  }

  [[nodiscard]] std::optional<Control> read() {
    if (!keys_.watch || keys_.change.component.empty()) {
      return std::nullopt;
    }
    std::optional<Measure> measure = read_measure(keys_.watch, check_.context().diagnostics);
    const std::optional<QuantityKind> unit = unit_of_change();
    if (!measure || !unit) {
      return std::nullopt;
    }
    measure->target = own_copy(measure->target);
    const Pooling pooling = measure->info.pooling;
    if (pooling == Pooling::kHighest || pooling == Pooling::kLowest) {
      check_.error(keys_.watch,
                   "a controller cannot watch the largest or smallest value",
                   "for example, write p99(view), utilisation(web) or length(orders)");
    }
    Control control{
        .name = part_.name,
        .measure = *measure,
        .watch = keys_.watch,
        .component = keys_.change.component,
        .setting = keys_.change.name,
        .is_size = is_size_,
        .unit = *unit,
        .every = keys_.every,
        .scrape = keys_.scrape >= std::chrono::milliseconds(1) ? keys_.scrape : std::nullopt,
        .is_kubernetes = keys_.is_kubernetes,
        .replaces_hung = !keys_.is_kubernetes || has_own_replacement(),
        .takes = keys_.takes,
        .cool_down = keys_.cool_down};
    control.keep = wanted_value(*measure);
    control.keeps_cores = keys_.keep.text().ends_with('m');
    control.below = quantity(keys_.below, measure->kind);
    control.above = quantity(keys_.above, measure->kind);
    control.add = quantity(keys_.add, *unit);
    control.otherwise = quantity(keys_.otherwise, *unit);
    control.from = quantity(keys_.from, *unit).value_or(is_size_ ? 1 : 0);
    control.to = quantity(keys_.to, *unit).value_or(is_size_ ? kSizeMax : HUGE_VAL);
    control.resumes = keys_.resumes;
    control.script = script();
    control.has_own_bound = static_cast<bool>(keys_.to);
    if (control.from > control.to) {
      check_.error(keys_.from, "from is larger than to");
    }
    if (control.keep && !is_size_) {
      check_.error(keys_.keep,
                   "keep needs a number of instances",
                   "write change: web.replicas, or use below and add");
    }
    if (control.keep && *control.keep <= 0) {
      check_.error(keys_.keep, "expected a value above 0");
    }
    check_scaling();
    return control;
  }

 private:
  /// The time of a product, also from one of its settings, is that for a lost machine.
  [[nodiscard]] bool has_own_replacement() const {
    const Node after = part_.node.at("replace_after");
    return after && after.mark().origin() != Origin::kProduct;
  }

  [[nodiscard]] std::shared_ptr<const ScriptSource> script() const {
    static constexpr std::string_view kFunctions[] = {"decide(measured, current, now)"};
    if (keys_.script && !is_size_ && !keys_.from) {
      check_.error(keys_.script, "the first value is missing", "for example, write from: 5%");
    }
    return read_script(keys_.script, keys_.with, {kFunctions}, check_.context());
  }

  /// A controller in a group knows the short names, and one in each region has the copy there.
  [[nodiscard]] Address own_copy(const Address& written) const {
    const ScenarioPlan& plan = check_.plan();
    const auto number = plan.part_index().resolve(written.text(), plan.scope_of(part_));
    if (!number) {
      return written;
    }
    const ScenarioPlan::Part& found = plan.parts[*number];
    const bool is_copy = plan.common_name(part_) != part_.name;
    const bool names_copy =
        found.name == written.text() || found.name == part_.group + written.text();
    return parse_address(is_copy || names_copy ? found.name : plan.common_name(found))
        .value_or(written);
  }

  /// Kubernetes aims at a number of busy cores, whatever the size of an instance is.
  [[nodiscard]] std::optional<double> wanted_value(const Measure& measure) {
    const std::string& text = keys_.keep.text();
    const Parsed<Quantity> millis =
        parse_quantity(text.substr(0, text.size() - 1), QuantityKind::kCount);
    const auto watched = AddressBook(check_.plan()).find_parts(measure.target);
    if (measure.function != "utilisation" || !text.ends_with('m') || !millis || watched.empty() ||
        watched.front()->plan.profile.servers.empty()) {
      return quantity(keys_.keep, measure.kind);
    }
    const Profile& profile = watched.front()->plan.profile;
    auto cores = static_cast<double>(profile.servers.front().each);
    for (const Profile::Limit& limit : profile.limits) {
      cores = limit.key == "cpu_limit" ? std::min(cores, limit.size) : cores;
    }
    return std::min(millis->value / 1000 / cores, 1.0);
  }

  void check_scaling() const {
    if (const Node after = part_.node.at("replace_after"); after && !is_size_) {
      check_.error(after, "replace_after needs a number of instances", "remove replace_after");
    }
    for (const std::string_view direction : {"scale_up", "scale_down"}) {
      const Node rules = part_.node.at(direction);
      if (rules.at("per") && !rules.at("instances") && !rules.at("share")) {
        check_.error(rules.at("per"), "per needs a limit", "add instances or share");
      }
    }
  }

  /// The unit of the setting; a count for the number of instances. Nothing for unknown names.
  [[nodiscard]] std::optional<QuantityKind> unit_of_change() {
    const Node at = part_.node.at("change");
    std::optional<QuantityKind> unit;
    for (const ScenarioPlan::Part* const part :
         check_.find_components(at, keys_.change.component)) {
      const Profile& profile = part->plan.profile;
      const std::string& name = keys_.change.name == "instances" && !profile.instances.empty()
                                    ? profile.instances
                                    : keys_.change.name;
      is_size_ = !profile.instances.empty() && name == profile.instances;
      std::vector<SettingInfo> settings = profile.settings;
      if (!profile.instances.empty()) {
        settings.push_back({profile.instances, QuantityKind::kCount});
      }
      const std::optional<SettingInfo> found = check_.find_item(
          at,
          settings,
          name,
          fmt::format("{} ({}) has no setting \"{}\"", part->name, part->kind, keys_.change.name));
      unit = found ? std::optional(found->unit) : unit;
    }
    return unit;
  }

  [[nodiscard]] std::optional<double> quantity(const Node& node, QuantityKind unit) const {
    const ValueInfo info{.type = ValueType::kQuantity, .unit = unit};
    const std::optional<Quantity> read =
        node ? read_quantity(node, info, check_.context()) : std::nullopt;
    return read ? std::optional(read->value) : std::nullopt;
  }

  const ScenarioPlan::Part& part_;
  const TimelineCheck& check_;
  ControllerKeys keys_;
  bool is_size_ = false;
};

}  // namespace

std::vector<Control> read_controls(const ScenarioPlan& plan, const ReadContext& context) {
  const TimelineCheck check(plan, context);
  std::vector<Control> controls;
  for (const ScenarioPlan::Part& part : plan.parts) {
    if (part.kind == Controller::kKind) {
      if (std::optional<Control> control = ControllerReader(part, check).read()) {
        controls.push_back(std::move(*control));
      }
    }
  }
  return controls;
}

const ScalingRules& scaling_rules_of(const Component& controller) {
  return dynamic_cast<const Controller&>(controller).scaling();
}

double size_for(const Control& control, double measured, double size, double surplus) {
  const bool is_total = control.measure.info.pooling == Pooling::kLatest;
  const double wanted = is_total ? measured / *control.keep : size * measured / *control.keep;
  return std::clamp(
      is_near_one(wanted / size) ? size - surplus : rounded_up(wanted), control.from, control.to);
}

double size_for(const Control& control, const PodCensus& pods, double size) {
  NAPKIN_ASSERT(pods.counted > 0);
  // Kubernetes rounds the mean down to whole percents of the CPU request, which is unknown if the
  // scenario gives cores.
  const auto ratio_of = [&control](double busy, double count) {
    constexpr double kPercent = 100;
    return control.keeps_cores
               ? busy / count / *control.keep
               : std::floor(kPercent * busy / count + 1e-9) / (kPercent * *control.keep);
  };
  const bool grows = ratio_of(pods.busy, pods.counted) > 1;
  const double assumed = pods.missing + (grows ? pods.young : 0);
  const double ratio = ratio_of(pods.busy + (grows ? 0 : pods.missing), pods.counted + assumed);
  double wanted = is_near_one(ratio) || (ratio > 1) != grows
                      ? size
                      : rounded_up(ratio * (pods.counted + assumed));
  if (assumed > 0) {
    wanted = grows ? std::max(wanted, size) : std::min(wanted, size);
  }
  return std::clamp(wanted, control.from, control.to);
}

}  // namespace napkin
