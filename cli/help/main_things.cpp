#include "cli/help/main_things.h"

#include "sim/base/ranges.h"
#include "sim/base/text.h"

namespace napkin::cli {

namespace {

struct MainKind {
  std::string_view name;
  std::string_view keys{};
};

constexpr MainKind kMainKinds[] = {
    {"clients", "calls requests arrivals key population think_time users timeout retry"},
    {"dns"},
    {"cdn"},
    {"balancer", "to replicas balance eject_for timeout retry check"},
    {"limiter", "algorithm limit per burst to"},
    {"service", "replicas balance client cores queue requests start_up holds on"},
    {"cache", "replicas copies policy capacity memory ttl warm behind lease"},
    {"sql",
     "shards rows replicas replication fail_over_after read_from read write max_connections cores"},
    {"key_value", "nodes rows n r w read write timeout cores"},
    {"queue", "brokers partitions replicas acknowledge in_sync_min retention consumers"},
    {"object_store"},
    {"push_service", "replicas users connected deliver on_connect reconnect_after client"},
    {"controller"},
    {"checker"}};

}  // namespace

std::vector<std::string> main_kinds() {
  return collected(kMainKinds, [](const MainKind& kind) { return std::string(kind.name); });
}

std::vector<std::string> main_keys_of(std::string_view kind) {
  const MainKind* const found = find_in(kMainKinds, kind, &MainKind::name);
  std::vector<std::string> keys;
  for (std::string_view rest = found == nullptr ? "" : found->keys; !rest.empty();) {
    keys.emplace_back(take_until(rest, " "));
  }
  return keys;
}

}  // namespace napkin::cli
