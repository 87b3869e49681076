#include "import/formats/span_meaning.h"

#include <algorithm>
#include <cstdint>

#include <fmt/format.h>

#include "sim/base/mix.h"
#include "sim/base/parse_number.h"
#include "sim/base/text.h"
#include "sim/base/units.h"
#include "sim/table/request_rules.h"

namespace napkin::traced {

namespace {

constexpr std::size_t kSpanNameBytesMax = 200;

bool is_identifier(std::string_view word) {
  const auto digits = static_cast<std::size_t>(std::ranges::count_if(word, is_digit));
  const bool is_hexadecimal = word.find_first_not_of("0123456789abcdefABCDEF-") == word.npos;
  return digits > 0 &&
         (digits == word.size() || digits >= 4 || (is_hexadecimal && word.size() >= 8));
}

bool has_part(std::string_view text, std::string_view part) {
  return text.find(part) != text.npos;
}

/// The libraries name this span `pg-pool.connect`, `HikariDataSource.getConnection` and the like.
bool is_pool_wait(const std::string& name, bool is_store) {
  const bool acquires = has_part(name, "acquire") || has_part(name, "checkout");
  return name.ends_with("getconnection") ||
         (has_part(name, "pool") && (acquires || name.ends_with("connect"))) ||
         (is_store && (acquires || name.ends_with("connect")));
}

/// "SELECT orders" for a statement in SQL; empty for another text.
std::string summary_of_sql(std::string_view statement) {
  std::string text = lower_case(statement.substr(0, 4096));
  std::ranges::replace_if(text, [](char byte) { return has_part("\t\r\n;,()", {&byte, 1}); }, ' ');
  std::string_view rest = trimmed(text);
  std::string verb(take_until(rest, " "));
  if (verb.empty() ||
      !is_among(verb, "select insert update delete with call begin commit rollback")) {
    return "";
  }
  for (bool is_next = verb == "update" || verb == "call"; !rest.empty();) {
    const std::string_view word = take_until(rest, " ");
    if (is_next && !word.empty() && word != "select") {
      return verb + " " + std::string(word);
    }
    is_next = word.empty() ? is_next : word == "from" || word == "into";
  }
  return verb;
}

std::string name_of_query(std::string_view name, const Attributes& attributes) {
  const std::string_view operation = attributes.first_of("db.operation.name db.operation");
  const std::string_view table =
      attributes.first_of("db.collection.name db.sql.table db.mongodb.collection");
  if (!operation.empty() && !table.empty()) {
    return fmt::format("{} {}", operation, table);
  }
  if (const std::string_view stated =
          attributes.first_of("db.query.summary db.stored_procedure.name");
      !stated.empty()) {
    return std::string(stated);
  }
  const std::string summary =
      summary_of_sql(attributes.first_of("db.query.text db.statement sql.query"));
  return summary.empty() ? std::string(operation.empty() ? name : operation) : summary;
}

std::uint64_t hash_of_key(std::string_view text) {
  std::uint64_t hash = 1;
  for (const char letter : text) {
    hash = mix_bits(hash ^ static_cast<unsigned char>(letter));
  }
  return hash | 1U;
}

/// "user:17:cart" belongs to "user:#:cart". A key without a digit belongs to its first part.
std::string family_of(std::string_view key) {
  constexpr std::string_view kSeparators = ":_/-.|";
  constexpr std::string_view kDigits = "0123456789";
  if (key.find_first_of(kDigits) == key.npos) {
    return std::string(key.substr(0, key.find_first_of(kSeparators) + 1));
  }
  std::string family;
  while (!key.empty()) {
    const std::string_view part =
        key.substr(0, std::min(key.find_first_of(kSeparators), key.size() - 1) + 1);
    key.remove_prefix(part.size());
    // A short part of a UUID may have no digit.
    const bool is_id = part.find_first_of(kDigits) != part.npos ||
                       (family.ends_with('#') && part.find_first_not_of("abcdef-") == part.npos);
    family += !is_id ? part : family.ends_with('#') ? "" : "#";
  }
  return family;
}

/// Some libraries hide the key behind `?`, and some name the span after the whole command.
std::string interpret_command(std::string name, const Attributes& attributes, CacheAccess& access) {
  using Command = CacheAccess::Command;
  std::string_view statement = attributes.first_of("db.query.text db.statement");
  statement = statement.empty() ? std::string_view(name) : statement;
  const std::string_view written = take_until(statement, " ");
  const std::string verb = lower_case(written);
  const std::string_view key = take_until(statement, " ");
  if (!verb.empty()) {
    access.command = is_among(verb, "get gets getex hget hgetall")       ? Command::kRead
                     : is_among(verb, "set setex psetex put hset hmset") ? Command::kWrite
                     : is_among(verb, "del unlink delete")               ? Command::kDelete
                                                                         : Command::kNone;
  }
  if (key.empty() || key.starts_with('?') || key.starts_with('[')) {
    return name;
  }
  access.key = hash_of_key(key);
  access.family = static_cast<std::uint32_t>(hash_of_key(family_of(key)));
  return has_part(name, " " + std::string(key)) ? std::string(written) : name;
}

/// The host and the path of an address.
std::pair<std::string_view, std::string_view> split_url(std::string_view url) {
  if (!has_part(url, "://")) {
    return {{}, url};
  }
  take_until(url, "://");
  const std::size_t slash = std::min(url.find('/'), url.size());
  const std::string_view host = url.substr(0, slash);
  return {host.substr(host.rfind('@') + 1), url.substr(slash)};
}

std::string peer_of(const Attributes& attributes) {
  const std::string_view host = attributes.first_of(
      "server.address net.peer.name peer.hostname service.peer.name peer.service "
      "network.peer.address net.peer.ip");
  const std::string_view port = attributes.first_of("server.port net.peer.port peer.port");
  if (host.empty()) {
    return std::string(split_url(attributes.first_of("url.full http.url")).first);
  }
  return port.empty() ? std::string(host) : fmt::format("{}:{}", host, port);
}

/// Adds the route to a name that is only a method, such as `HTTP GET`.
std::string with_route(std::string_view name, const Attributes& attributes) {
  const std::string_view method = name.substr(name.starts_with("HTTP ") ? 5 : 0);
  if (!is_among(lower_case(method), "get post put patch delete head options")) {
    return std::string(name);
  }
  const std::string_view path =
      split_url(attributes.first_of(
                    "http.route url.template url.path http.path http.target url.full http.url"))
          .second;
  return path.empty() ? std::string(name) : fmt::format("{} {}", method, path);
}

std::string queue_of(std::string_view name, const Attributes& attributes) {
  std::string queue(attributes.first_of(
      "messaging.destination.template messaging.destination.name messaging.destination "
      "messaging.source.name message_bus.destination kafka.topic"));
  for (std::string_view rest = queue.empty() ? name : ""; !rest.empty();) {
    const std::string_view word = take_until(rest, " ");
    if (!is_among(lower_case(word), "publish send produce create process receive consume poll")) {
      queue.append(queue.empty() ? "" : " ").append(word);
    }
  }
  return queue.empty() ? "queue" : queue;
}

void interpret_message(std::string_view name, const Attributes& attributes, Span& span) {
  const std::string_view operation =
      attributes.first_of("messaging.operation.type messaging.operation messaging.operation.name");
  if (span.kind == SpanKind::kClient && (operation == "publish" || operation == "send")) {
    span.kind = SpanKind::kProducer;
  }
  const bool receives = operation == "receive" || operation == "poll" || name.ends_with("receive");
  span.creates = span.kind == SpanKind::kProducer && operation == "create";
  if (!operation.empty() && is_among(operation, "settle ack nack commit")) {
    span.kind = SpanKind::kInternal;
  } else if (receives && (span.kind == SpanKind::kConsumer ||
                          (span.kind == SpanKind::kClient && !operation.empty()))) {
    span.kind = SpanKind::kReceiver;
  }
}

}  // namespace

std::string_view Attributes::first_of(std::string_view keys) const {
  while (!all.empty() && !keys.empty()) {
    const std::string_view wanted = take_until(keys, " ");
    for (const auto& [key, value] : all) {
      if (key == wanted && !value.empty()) {
        return value;
      }
    }
  }
  return {};
}

std::string without_identifiers(std::string_view name) {
  name = name.substr(0, std::min(name.find('?', name.find('/')), kSpanNameBytesMax));
  std::string grouped;
  while (!name.empty()) {
    const std::size_t end = std::min(name.find_first_of("/ :=,"), name.size());
    const std::string_view word = name.substr(0, end);
    grouped.append(is_identifier(word) ? ":id" : word).append(name.substr(end, 1));
    name.remove_prefix(std::min(end + 1, name.size()));
  }
  return grouped;
}

bool is_cache_system(std::string_view system) {
  return !system.empty() && is_among(system, "redis valkey memcached hazelcast");
}

void interpret(std::string_view name, const Attributes& attributes, Texts& texts, Span& span) {
  const int status =
      parse_number<int>(attributes.first_of("http.response.status_code http.status_code"))
          .value_or(200);
  const std::string_view error = attributes.first_of("error");
  span.failed = span.failed || is_failed_status(status) ||
                is_failed_grpc_status(attributes.first_of("rpc.grpc.status_code")) ||
                (!error.empty() && error != "false") ||
                attributes.first_of("otel.status_code") == "ERROR";
  // The spans that napkin exports contain the network.
  const std::int64_t network = std::clamp<std::int64_t>(
      parse_number<std::int64_t>(attributes.first_of("napkin.network_ns")).value_or(0),
      0,
      span.duration);
  span.start += network / 2;
  span.duration -= network;
  interpret_message(name, attributes, span);
  const std::string_view agent =
      attributes.first_of("user_agent.original user.agent.original http.user_agent user_agent");
  span.is_probe = span.kind == SpanKind::kServer && is_agent_of_probe(agent);
  span.is_connection =
      span.kind == SpanKind::kServer &&
      opens_connection(attributes.first_of("http.request.method http.method"), status);
  const bool may_call = span.kind == SpanKind::kClient || span.kind == SpanKind::kInternal;
  const std::string system =
      may_call ? lower_case(attributes.first_of("db.system.name db.system db.type")) : "";
  span.system = texts.number_of(system);
  if (may_call && is_pool_wait(lower_case(name), !system.empty()) &&
      attributes.first_of("db.query.text db.statement").empty()) {
    span.kind = SpanKind::kPoolWait;
    return;
  }
  span.kind = system.empty() ? span.kind : SpanKind::kClient;
  span.name = texts.number_of(without_identifiers(
      system.empty() ? with_route(name, attributes)
      : is_cache_system(system)
          ? interpret_command(name_of_query(name, attributes), attributes, span.access)
          : name_of_query(name, attributes)));
  if (span.kind == SpanKind::kClient) {
    span.peer = texts.number_of(peer_of(attributes));
  } else if (span.kind != SpanKind::kInternal && span.kind != SpanKind::kServer) {
    span.peer = texts.number_of(without_identifiers(queue_of(name, attributes)));
    constexpr std::uint32_t kBatchMax = 10'000;
    span.group = texts.number_of(std::string(
        attributes.first_of("messaging.consumer.group.name messaging.destination.subscription.name "
                            "messaging.kafka.consumer.group messaging.kafka.consumer_group")));
    span.messages =
        std::min(parse_number<std::uint32_t>(attributes.first_of("messaging.batch.message_count"))
                     .value_or(0),
                 kBatchMax);
  }
}

}  // namespace napkin::traced
