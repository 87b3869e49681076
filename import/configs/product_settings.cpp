#include "import/configs/product_settings.h"

#include <algorithm>
#include <map>
#include <set>

#include "import/configs/config_words.h"
#include "sim/base/ranges.h"
#include "sim/base/text.h"

namespace napkin::traced {

namespace {

struct KnownSetting {
  std::string name;
  bool is_harmless = false;
};

/// By `plain_name`. A key of the kind may itself have the product's name, as max_connections does.
std::map<std::string, KnownSetting> known_settings(const Product& product) {
  std::map<std::string, KnownSetting> known;
  for (const OwnSetting& setting : product.settings) {
    for (const std::string& name : joined(setting.aliases, {setting.name})) {
      known.emplace(plain_name(name), KnownSetting{setting.name, setting.is_harmless});
    }
  }
  for (const ProductValue& value : product.values) {
    if (value.setting == value.key) {
      known.emplace(plain_name(value.key), KnownSetting{value.key});
    }
  }
  return known;
}

/// A setting without an effect in the model still matters in a run that reaches a limitation about
/// it. So does Redis without snapshots, which restarts empty.
bool is_behind_gap(const Product& product, const std::string& name, const std::string& value) {
  return name == "save" ? value.empty() || value == "true"
                        : std::ranges::any_of(product.gaps, [&name](const Gap& gap) {
                            return gap.what.find(name) != std::string::npos;
                          });
}

/// Keeps the last setting of each name and owner, at the place of the first.
std::vector<ConfigSetting> in_force(const std::vector<ConfigSetting>& settings) {
  std::map<std::pair<std::string, std::string>, std::size_t> places;
  std::vector<ConfigSetting> kept;
  for (const ConfigSetting& one : settings) {
    const auto [place, is_new] = places.try_emplace({one.owner, one.name}, kept.size());
    (is_new ? kept.emplace_back() : kept[place->second]) = one;
  }
  return kept;
}

/// A Redis with a limit on its memory and no policy refuses writes. The product evicts, as most
/// caches are set to.
void add_default_policy(const Product* product, std::vector<ConfigSetting>& written) {
  const ConfigSetting* const limit = find_in(written, "maxmemory", &ConfigSetting::name);
  if (limit != nullptr && limit->value != "0" && product->kind == "cache" &&
      find_in(written, "maxmemory-policy", &ConfigSetting::name) == nullptr) {
    ConfigSetting policy = *limit;
    policy.name = "maxmemory-policy";
    policy.value = "noeviction";
    policy.origin = "the default of Redis";
    written.push_back(std::move(policy));
  }
}

}  // namespace

SortedSettings sort_settings(const Product* product, const std::vector<ConfigSetting>& settings) {
  const auto known =
      product == nullptr ? std::map<std::string, KnownSetting>() : known_settings(*product);
  SortedSettings sorted;
  std::vector<ConfigSetting> of_table;
  std::set<std::string> others;
  for (ConfigSetting one : settings) {
    auto row = known.find(plain_name(one.scope + one.name));
    row = row == known.end() ? known.find(plain_name(one.name)) : row;
    const bool is_known = row != known.end() && one.has_meaning;
    if (is_known && !row->second.is_harmless) {
      one.name = row->second.name;
      of_table.push_back(std::move(one));
    } else if ((one.is_section && !is_known) || !others.insert(plain_name(one.name)).second) {
      continue;
    } else if (is_known ? is_behind_gap(*product, row->second.name, one.value)
                        : could_decide(one.name) &&
                              !(one.name.starts_with("no") && one.value == "false")) {
      sorted.ignored.push_back({one.name, "", one.origin});
    } else {
      ++sorted.harmless;
      if (is_known) {
        sorted.unmodelled.push_back(row->second.name);
      }
    }
  }
  for (const ConfigSetting& one : in_force(of_table)) {
    const ConfigSetting* const first = find_in(sorted.written, one.name, &ConfigSetting::name);
    if (first == nullptr) {
      sorted.written.push_back(one);
    } else if (first->value != one.value &&
               find_in(sorted.differing, one.name, &ConfigSetting::name) == nullptr) {
      sorted.differing.push_back({one.name, "", one.origin});
    }
  }
  add_default_policy(product, sorted.written);
  for (ConfigSetting& one : sorted.written) {
    if (one.name == "balance" && one.value == "random") {
      one.value = "random(2)";  // the default of HAProxy; in a scenario, random has one draw
    }
  }
  return sorted;
}

bool is_setting_of(const Product& product, std::string_view name) {
  const std::string plain = plain_name(name);
  const auto is_same = [&plain](const std::string& other) { return plain_name(other) == plain; };
  return std::ranges::any_of(product.settings,
                             [&](const OwnSetting& one) {
                               return is_same(one.name) ||
                                      std::ranges::any_of(one.aliases, is_same);
                             }) ||
         std::ranges::any_of(product.values, [&](const ProductValue& one) {
           return one.setting == one.key && is_same(one.key);
         });
}

bool could_decide(std::string_view name) {
  constexpr std::size_t kNameBytesMax = 80;
  const std::string plain = plain_name(name);
  const bool is_a_name = name.size() <= kNameBytesMax && !name.starts_with('$') &&
                         std::ranges::all_of(name, [](char one) {
                           return is_name_letter(one) || one == '.' || one == ' ';
                         });
  return is_a_name && !names_secret(name) &&
         has_any_part(
             plain,
             "timeout deadline retry retries backoff interval delay lag ttl limit maxconn "
             "maxclient maxreq maxidle maxopen pool queue backlog thread worker concurren "
             "quorum sync failover nofail weight priority backup ratelimit throttl breaker "
             "sticky sticktable keepalive replicationfactor minisr partitions wsrep "
             "groupreplication readonly prefetch agentcheck hedge ticktime cookie") &&
         !has_any_part(plain, "ssl tls logging openfile rlimit hash stats dns resolver flag");
}

}  // namespace napkin::traced
