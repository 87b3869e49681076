#include "models/common/servers/host_keys.h"

#include "sim/base/printable.h"
#include "sim/component/component.h"
#include "sim/component/cpu_quota.h"
#include "sim/net/region.h"

namespace napkin::components {

namespace {

Profile::Discipline discipline_of(ServiceOrder order) {
  switch (order) {
    case ServiceOrder::kFirstInFirstOut:
      return Profile::Discipline::kFirstComeFirstServed;
    case ServiceOrder::kProcessorSharing:
      return Profile::Discipline::kShared;
    default:
      return Profile::Discipline::kOther;
  }
}

/// A number of cores, or thousandths of a core as Kubernetes writes them: 500m.
Value<double> cores_value() {
  constexpr double kLeast = 0.001;
  constexpr double kMost = 100'000;
  Value<double> value{values::node().info, {}};
  value.read = [](const Node& node, const ValueInfo&, const ReadContext& context) {
    std::string_view text = node.is_scalar() ? std::string_view(node.text()) : "";
    const bool has_thousandths = text.ends_with('m');
    text.remove_suffix(has_thousandths ? 1 : 0);
    const Parsed<Quantity> read = parse_quantity(text, QuantityKind::kNumber);
    const double cores = read ? read->value / (has_thousandths ? 1000 : 1) : 0;
    if (cores < kLeast || cores > kMost) {
      context.diagnostics.error(node,
                                "expected a number of cores from 1m to 100000" +
                                    (node.is_scalar() ? ", found " + quote(node.text()) : ""),
                                "for example, write 2, 0.5 or 500m");
      return std::optional<double>();
    }
    return std::optional(cores);
  };
  return value;
}

void declare_cpu_limit(Declaration<HostKeys>& keys) {
  keys.key("cpu_limit", &HostKeys::cpu_limit, cores_value())
      .help(
          "cores that a container may use, such as 2 or 500m; when the quota of a period is used, "
          "all cores stop until the next period; default: no limit")
      .capacity("busy");
  keys.duration("cpu_period", &HostKeys::cpu_period)
      .at_least("1ms")
      .at_most("1s")
      .otherwise("100ms")
      .help("with cpu_limit: the period of the quota")
      .setting();
  keys.go_with({"cpu_period"}, {"cpu_limit"});
  keys.check([](const HostKeys& options, const KeyPlaces& places) {
    if (!options.cpu_limit && places.given("cpu_period")) {
      places.error("cpu_period", "cpu_period has no effect without cpu_limit", "remove cpu_period");
    }
  });
}

void check_host(const HostKeys& options, const KeyPlaces& places) {
  if (options.cores_max && *options.cores_max < options.cores) {
    places.error("cores_max", "cores_max is less than cores", "make cores_max at least cores");
  }
  if (options.cores_max && !is_queue(options.order)) {
    places.error("cores_max",
                 "cores_max has no effect with this order",
                 "write order: fifo, lifo or priority");
  }
  if (options.overflow != QueueStation::WhenFull::kReject && !is_queue(options.order)) {
    places.error("overflow",
                 "drop_oldest has no effect with this order",
                 "write order: fifo, lifo or priority");
  }
}

}  // namespace

Host::Options HostKeys::host(const std::string& name,
                             const Region& region,
                             std::size_t index) const {
  Host::Options options;
  options.name = name;
  options.zone = zone_for(region, index);
  options.cores.servers = cores;
  options.cores.servers_max = cores_max.value_or(0);
  options.cores.queue_max = queue;
  options.cores.order = order;
  options.cores.when_full = overflow;
  options.bandwidth_bps = bandwidth;
  options.cpu_limit = cpu_limit.value_or(0);
  options.cpu_period = cpu_period;
  return options;
}

Profile HostKeys::profile(const std::string& counted_by, std::int64_t count) const {
  Profile profile = this->profile();
  profile.servers.front().instances = count;
  profile.instance_steps = {{.name = {}, .count = count}};
  profile.memory_needs = {{counted_by, static_cast<double>(count) * kHostBytes}};
  return profile;
}

Profile HostKeys::profile() const {
  Profile profile;
  profile.servers = {{.each = cores,
                      .discipline = discipline_of(order),
                      .are_added = cores_max.has_value(),
                      .most = cores_max.value_or(0)}};
  profile.settings = host_settings();
  using Use = Profile::Use;
  profile.add_card(bandwidth);
  if (requests) {
    profile.limits.push_back({.name = "requests",
                              .size = static_cast<double>(*requests),
                              .use = Use::kRequest,
                              .key = "requests"});
  }
  if (cpu_limit) {
    profile.servers.front().discipline = Profile::Discipline::kOther;
    profile.drawn_phase = CpuQuota::kName;
    profile.limits.push_back(
        {.name = CpuQuota::kName, .size = *cpu_limit, .use = Use::kWork, .key = "cpu_limit"});
  }
  return profile;
}

void HostKeys::limit(Endpoint& instance) const {
  if (requests) {
    instance.set_in_flight_max(*requests);
  }
}

void declare(Declaration<HostKeys>& keys) {
  keys.about("The machine that an instance runs on");
  keys.count("cores", &HostKeys::cores)
      .at_least(1)
      .at_most(100000)
      .otherwise("4")
      .unless("machine")
      .help("processor cores; with machine: threads, by default one for each of its vCPUs")
      .capacity("busy");
  keys.count("queue", &HostKeys::queue)
      .otherwise("10k")
      .help("tasks that may wait for a core; further ones are rejected")
      .setting()
      .more("failures", "requests may wait longer")
      .less("timeouts", "bursts are rejected sooner")
      .lumps(Lumping::kCrowd);
  keys.count("cores_max", &HostKeys::cores_max)
      .at_least(1)
      .at_most(100000)
      .help("cores that are added while the queue is full, like the maximum size of a thread pool")
      .capacity("busy");
  keys.choice<ServiceOrder>("order",
                            &HostKeys::order,
                            {{"fifo", ServiceOrder::kFirstInFirstOut},
                             {"lifo", ServiceOrder::kLastInFirstOut},
                             {"priority", ServiceOrder::kPriority},
                             {"preemptive", ServiceOrder::kPreemptivePriority},
                             {"shortest_remaining", ServiceOrder::kShortestRemaining},
                             {"processor_sharing", ServiceOrder::kProcessorSharing}})
      .otherwise("fifo")
      .help(
          "which task gets a core next; preemptive and shortest_remaining interrupt running tasks")
      .setting()
      .structural("priority preemptive shortest_remaining processor_sharing");
  keys.choice<QueueStation::WhenFull>("overflow",
                                      &HostKeys::overflow,
                                      {{"reject", QueueStation::WhenFull::kReject},
                                       {"drop_oldest", QueueStation::WhenFull::kDropOldest}})
      .otherwise("reject")
      .help("when the queue is full: reject the new request, or drop the oldest")
      .setting();
  keys.bandwidth("bandwidth", &HostKeys::bandwidth)
      .more_than("0bps")
      .otherwise("10Gbps")
      .unless("machine")
      .help(
          "bandwidth of the network card in each direction; with machine: a limit within that of "
          "the machine")
      .capacity("busy");
  keys.count("requests", &HostKeys::requests)
      .at_least(1)
      .help("requests in progress at once; further ones are rejected; default: no limit")
      .setting()
      .more("failures", "more requests share the server")
      .less("", "requests are rejected sooner")
      .lumps(Lumping::kCrowd);
  declare_cpu_limit(keys);
  keys.check(check_host);
}

Task<Reply> work_then_reply(Host& host, Duration work, TraceRef trace, Reply reply, int priority) {
  const ServiceOutcome outcome = co_await host.work(work, trace, priority);
  if (outcome != ServiceOutcome::kServed) {
    co_return Reply::failed(Status::kOverloaded);
  }
  co_return reply;
}

}  // namespace napkin::components
