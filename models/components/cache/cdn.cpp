#include "models/components/cache/cdn.h"

#include "models/components/cache/server.h"

namespace napkin::components {

namespace {

const ComponentRegistration<Cdn> registration;

CacheOptions edge_of(const Cdn::Options& options) {
  constexpr std::int64_t kRequestBytes = 200;
  CacheOptions edge;
  edge.shard_by = "modulo";
  edge.memory.policy = "lru";
  edge.memory.memory = options.memory;
  edge.memory.ttl = options.ttl;
  edge.stale_for = options.stale_for;
  edge.error_ttl = options.error_ttl;
  edge.warm = options.warm;
  edge.hit_ratio = options.hit_ratio;
  edge.behind.emplace();
  edge.behind->call = options.origin;
  edge.behind->bytes = kRequestBytes;
  edge.behind->timeout = options.timeout;
  edge.behind->policy.streams = options.streams;
  // One request for an object goes to the origin at a time.
  edge.lease = options.streams ? Law::kDurationMax : options.timeout.time;
  edge.host.cores = Station::kUnbounded;
  edge.host.bandwidth = options.bandwidth.value_or(0);
  return edge;
}

ComponentContext outside(ComponentContext context) {
  context.is_outside = true;
  return context;
}

}  // namespace

void declare(Declaration<Cdn::Options>& keys) {
  using Options = Cdn::Options;
  keys.about("A content delivery network: a cache near the users of each place, paid by use");
  keys.key("origin", &Options::origin, values::call_reference())
      .required()
      .help("operation that an edge calls for an object that it lacks, such as pictures.get");
  keys.key("timeout", &Options::timeout, call_timeout_value())
      .more_than("0s")
      .otherwise("30s")
      .role(KeyRole::kTimeout)
      .help("how long an edge waits for the origin")
      .setting()
      .more("timeouts", "a hung server holds its callers for longer")
      .less("timeouts fault", "slow answers count as failures")
      .usual("10ms", "1d");
  keys.boolean("streams", &Options::streams)
      .otherwise("false")
      .help("timeout limits only the silence of the origin, and not the time in which bytes flow")
      .setting();
  keys.bytes("memory", &Options::memory)
      .at_least("1B")
      .otherwise("1TB")
      .help("bytes that each edge keeps; the least recently used objects go first")
      .capacity();
  keys.duration("ttl", &Options::ttl)
      .more_than("0s")
      .otherwise("24h")
      .role(KeyRole::kLifetime)
      .help("how long an edge keeps an object")
      .setting()
      .more("", "answers are older")
      .weakens()
      .less("", "the store gets more reads")
      .lumps(Lumping::kTimer);
  keys.duration("stale_for", &Options::stale_for)
      .more_than("0s")
      .help(
          "keep expired objects for this time, and return them if the origin fails; without "
          "error_ttl also while another request asks it; default: they are dropped")
      .setting()
      .more("fault", "answers are older")
      .weakens();
  keys.duration("error_ttl", &Options::error_ttl)
      .more_than("0s")
      .help(
          "after not_found or a failure of the origin, an edge repeats its answer for this time, "
          "but not after rate_limited; default: each request asks again")
      .setting()
      .less("failures", "a failing origin gets more requests")
      .more("", "an error is repeated for longer")
      .weakens();
  declare_contents(keys);
  keys.bandwidth("bandwidth", &Options::bandwidth)
      .more_than("0bps")
      .help("of each edge; default: unlimited")
      .capacity("busy");
  keys.money("transfer_price", &Options::transfer_price)
      .otherwise("$0.085")
      .role(KeyRole::kTransferPrice)
      .help("price of a GB that users get; without it, the bill has the tiers of the price list")
      .design();
}

Profile Cdn::profile(const Options& options) {
  const Profile cache = Cache::profile(edge_of(options));
  Profile profile;
  profile.operations = {cache.operations.front()};
  profile.operations.front().works.clear();

  profile.limits = cache.limits;
  profile.caches = cache.caches;
  profile.memory_needs = cache.memory_needs;
  profile.charges = {.requests = {{"get", "cdn.requests"}}, .sent_item = "cdn.data.first_10tb"};
  return profile;
}

Cdn::Cdn(const ComponentContext& context, const Options& options)
    : Cache(outside(context), edge_of(options)), transfer_price_(options.transfer_price) {
  hosts().front()->set_party(Party::kEdge);
}

void declare(Actions<Cdn>& actions) {
  actions.add<void>("clear", &Cdn::clear).help("all edges lose their objects, as after a purge");
}

void declare(Measures<Cdn>& measures) {
  add_cache_measures(
      measures, [](const Cdn& cdn, std::size_t edge) { return cdn.server(edge).cache_counts(); });
  measures
      .total("cost",
             "",
             [](const Cdn& cdn, std::size_t edge) {
               const auto bytes = static_cast<double>(cdn.server(edge).counts().sent);
               return Reading(cdn.transfer_price_ * bytes / 1e9);
             })
      .unit(QuantityKind::kMoney)
      .direction(Direction::kLowerIsBetter)
      .of_run(0)
      .help("price of the data that a cache with transfer_price sent");
}

}  // namespace napkin::components
