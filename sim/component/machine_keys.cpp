#include "sim/component/machine_keys.h"

#include <utility>

#include <fmt/format.h>

#include "sim/base/quantity.h"

namespace napkin {

namespace {

/// By default a machine saves the credits of one day.
std::optional<Credits::Options> cpu_credits(const MachineType& computer,
                                            const CpuCreditKeys& keys) {
  if (computer.sustained_share >= 1) {
    return std::nullopt;
  }
  const double most = keys.balance ? to_seconds(*keys.balance) / static_cast<double>(computer.vcpus)
                                   : computer.sustained_share * to_seconds(std::chrono::hours{24});
  return Credits::Options{
      .baseline = computer.sustained_share, .most = most, .first = keys.start * most};
}

}  // namespace

MachineType MachineKeys::hardware() const {
  MachineType hardware = type == nullptr ? MachineType{} : *type->machine;
  hardware.vcpus = vcpus.value_or(hardware.vcpus);
  hardware.full_cores = full_cores.value_or(hardware.full_cores);
  hardware.memory_bytes = memory_bytes ? static_cast<double>(*memory_bytes) : hardware.memory_bytes;
  if (credits && credits->baseline) {
    hardware.sustained_share = *credits->baseline;
  }
  return hardware;
}

std::optional<double> MachineKeys::price_per_hour() const {
  const std::optional<double> listed =
      type == nullptr ? std::nullopt : std::optional(type->dollars);
  const std::optional<double> each = price ? price : listed;
  return each ? std::optional(*each * static_cast<double>(count)) : std::nullopt;
}

std::string MachineKeys::description() const {
  const MachineType computer = hardware();
  std::string text = fmt::format("{} vCPU{}", computer.vcpus, computer.vcpus == 1 ? "" : "s");
  text += computer.full_cores ? " (full cores)" : " (threads, two of them share a core)";
  if (computer.memory_bytes > 0) {
    text += ", " + format_quantity(QuantityKind::kBytes, computer.memory_bytes);
  }
  if (const std::optional<double> total = price_per_hour()) {
    const double each = round_to_digits(*total / static_cast<double>(count), 6);
    text += ", " + format_quantity(QuantityKind::kMoney, each) + " an hour";
    text += price ? "" : fmt::format(" ({}, list of {})", type->provider, type->date);
  }
  return text;
}

Machine::Options MachineKeys::machine(std::string name) const {
  const MachineType computer = hardware();
  return {.name = std::move(name),
          .vcpus = computer.vcpus,
          .full_cores = computer.full_cores,
          .shared_speed = shared_speed,
          .full_clock = full_clock,
          .disk = disk.options(),
          .bandwidth_bps = bandwidth,
          .credits = cpu_credits(computer, credits.value_or(CpuCreditKeys{}))};
}

Profile MachineKeys::profile() const {
  const Machine::Options options = machine({});
  const double cores = Machine::work_of(options, options.vcpus);
  Profile profile;
  profile.servers = {{.instances = count,
                      .each = options.vcpus,
                      .discipline = Profile::Discipline::kOther,
                      .speed = cores / static_cast<double>(options.vcpus)}};
  profile.instance_steps = {{.name = {}, .count = count}};
  if (options.credits) {
    profile.limits.push_back({.name = "credits",
                              .size = options.credits->baseline * cores,
                              .use = Profile::Use::kWork,
                              .key = "count"});
  }
  disk.add_to(profile);
  profile.add_card(bandwidth);
  return profile;
}

void declare(Declaration<CpuCreditKeys>& keys) {
  keys.about("CPU credits of a burstable machine");
  keys.ratio("baseline", &CpuCreditKeys::baseline)
      .at_least("0.1%")
      .help(
          "share of the vCPUs that the machine earns, and gets when the balance is empty; 100%: "
          "no limit; default: that of the type")
      .given()
      .more();
  keys.duration("balance", &CpuCreditKeys::balance)
      .help("most work of one vCPU that it saves, such as 576min; default: the earnings of 24h")
      .given()
      .more();
  keys.ratio("start", &CpuCreditKeys::start)
      .otherwise("100%")
      .help("share of the balance at the start of the run")
      .design();
}

namespace {

void declare_processors(Declaration<MachineKeys>& keys) {
  keys.count("vcpus", &MachineKeys::vcpus)
      .at_least(1)
      .at_most(10000)
      .help("virtual processors of a machine; required without type")
      .capacity("busy");
  keys.choice<bool>("vcpu_is", &MachineKeys::full_cores, {{"thread", false}, {"core", true}})
      .help(
          "thread: two vCPUs share a physical core; core: each vCPU is one; default: thread, or "
          "that of the type")
      .design();
  // Measurements of server programs gave 57% to 65% (Marr et al., "Hyper-Threading Technology
  // Architecture and Microarchitecture", Intel Technology Journal 6(1), 2002).
  keys.ratio("shared_speed", &MachineKeys::shared_speed)
      .at_least("10%")
      .at_most("100%")
      .otherwise("60%")
      .help("speed of a vCPU while the other vCPU of its physical core works")
      .given();
  keys.ratio("full_clock", &MachineKeys::full_clock)
      .at_least("10%")
      .at_most("100%")
      .otherwise("100%")
      .help("clock while all vCPUs work, relative to that with one at work: laptops slow down")
      .given();
}

}  // namespace

void declare(Declaration<MachineKeys>& keys) {
  keys.about(
      "Computers that components share. machine: NAME places a component on them. Its cores are "
      "then threads that compete for the vCPUs.");
  ValueInfo types{.type = ValueType::kChoice, .choices = machine_type_names()};
  keys.key("type",
           &MachineKeys::type,
           Value<const PriceItem*>{
               std::move(types),
               [](const Node& node, const ValueInfo& info, const ReadContext& context) {
                 const std::optional<std::size_t> index = read_choice(node, info, context);
                 return index ? std::optional(find_machine_type(info.choices[*index]))
                              : std::nullopt;
               }})
      .optional()
      .help("a machine type of a cloud provider, which sets vcpus, vcpu_is, memory and price")
      .design();
  keys.count("count", &MachineKeys::count)
      .at_least(1)
      .at_most(10000)
      .otherwise("1")
      .help("number of machines in each region; the instances of a component go to them in turn")
      .capacity("busy");
  declare_processors(keys);
  keys.bytes("memory", &MachineKeys::memory_bytes)
      .help("memory of a machine, for plans; a run enforces only the key memory of a service")
      .capacity();
  keys.object("credits", &MachineKeys::credits)
      .help("a baseline of CPU time and a balance for more; default: those of a burstable type");
  keys.include(&MachineKeys::disk);
  keys.bandwidth("bandwidth", &MachineKeys::bandwidth)
      .more_than("0bps")
      .otherwise("10Gbps")
      .help("bandwidth of the network card in each direction")
      .capacity("busy");
  keys.money("price", &MachineKeys::price)
      .help("dollars an hour for a machine; default: the list price of the type")
      .design();
  keys.check([](const MachineKeys& machine, const KeyPlaces& places) {
    if (machine.type == nullptr && !machine.vcpus) {
      places.error("vcpus",
                   "the machine has no vCPUs",
                   "write vcpus: 4, or a machine type such as type: m7i.xlarge");
    }
    if (machine.credits && !machine.credits->baseline && machine.hardware().sustained_share >= 1) {
      places.error("credits",
                   "the credits have no baseline",
                   "for example, write baseline: 20%, or a burstable type such as type: t4g.small");
    }
  });
}

}  // namespace napkin
