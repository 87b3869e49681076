#include "sim/table/access_log.h"

#include <algorithm>
#include <cmath>
#include <string>
#include <utility>
#include <vector>

#include "sim/base/parse_number.h"
#include "sim/base/quantity.h"
#include "sim/base/text.h"
#include "sim/base/units.h"
#include "sim/table/dates.h"
#include "sim/table/request_rules.h"

namespace napkin {

namespace {

using LogFields = std::vector<std::string_view>;

/// Spaces separate the fields, except within quotation marks, brackets and braces.
LogFields log_fields_of(std::string_view line) {
  constexpr std::size_t kFieldsMax = 64;
  LogFields fields;
  for (line = trimmed(line); !line.empty() && fields.size() < kFieldsMax; line = trimmed(line)) {
    const std::size_t opener = std::string_view("\"[{").find(line.front());
    const bool is_enclosed = opener != line.npos && line.substr(0, line.find(' ')).find("]:") ==
                                                        line.npos;  // else an address of IPv6
    line.remove_prefix(is_enclosed ? 1 : 0);
    fields.push_back(
        take_until(line, is_enclosed ? std::string_view("\"]}").substr(opener, 1) : " "));
  }
  return fields;
}

/// Nothing for `-` and `-1`.
std::optional<std::int64_t> logged_time(std::string_view number, const char* unit) {
  const Parsed<Quantity> read = parse_quantity(std::string(number) + unit, QuantityKind::kDuration);
  constexpr std::int64_t kLatest =
      std::int64_t{3'000'000'000} * 1'000'000'000;  // three add up within 64 bits
  return read && read->whole >= 0 && read->whole < kLatest ? std::optional(read->whole)
                                                           : std::nullopt;
}

std::optional<std::int64_t> logged_date(std::string_view text) {
  const std::optional<WrittenDate> date = read_date(text);
  return date && date->has_date ? date->day_first : std::nullopt;
}

RequestRecord logged_request(std::string_view request, std::string_view status) {
  const int code = status == "-" ? 0 : parse_number<int>(status).value_or(200);
  RequestRecord record{.method = take_until(request, " "),
                       .target = take_until(request, " "),
                       .has_failed = is_failed_status(code)};
  record.is_connection = opens_connection(record.method, code);
  if (record.target.empty() || !std::ranges::all_of(record.method, is_letter) ||
      record.method == "PRI") {
    record.method = {};
  }
  return record;
}

/// Envoy has sent the status before these events, or gRPC hides them behind a 200. The other flags
/// are harmless, or have a status of their own.
bool has_failure_flag(std::string_view flags) {
  while (!flags.empty()) {
    if (const std::string_view flag = take_until(flags, ",");
        !flag.empty() && is_among(flag,
                                  "UH UF UO UT UC UR URX LR UPE UMSDR DT SI DC DR DPE NC NFCF OM "
                                  "DF DO UDO RLSE FI")) {
      return true;
    }
  }
  return false;
}

/// HAProxy's termination state begins with the side that ended the session too early. Its own
/// replies are `L` and `PR`, and their status tells the result.
bool has_ended_early(std::string_view state) {
  return (state.size() == 2 || state.size() == 4) && !state.starts_with("PR") &&
         std::string_view("CcSsPRIDUK").find(state.front()) != state.npos;
}

/// The value of a field such as ` rt=0.005`.
std::optional<std::int64_t> seconds_field(std::string_view fields, std::string_view name) {
  const std::size_t at = fields.rfind(name);
  if (at == fields.npos) {
    return std::nullopt;
  }
  fields.remove_prefix(at + name.size());
  std::string text(take_until(fields, " "));
  std::erase(text, '"');
  return logged_time(text, "s");
}

/// The server logs a request at its end. `msec=` gives that time exactly.
std::optional<RequestRecord> read_nginx_line(std::string_view line) {
  take_until(line, " [");
  const std::optional<std::int64_t> date = logged_date(take_until(line, "] \""));
  if (!date || line.find('"') == line.npos) {
    return std::nullopt;
  }
  const std::string_view request = take_until(line, "\"");
  RequestRecord record = logged_request(request, trimmed(line).substr(0, 3));
  record.duration = seconds_field(line, " rt=");
  record.duration = record.duration ? record.duration : seconds_field(line, " request_time=");
  // Traefik stamps the start, and ends with the duration.
  if (!record.duration && line.ends_with("ms")) {
    record.duration = logged_time(line.substr(line.rfind(' ') + 1), "");
    record.start = *date;
    return record;
  }
  // ingress-nginx: the status, the bytes, two headers, the length, the time, and the upstream.
  if (!record.duration && line.find("] [") != line.npos) {
    const LogFields fields = log_fields_of(line);
    if (fields.size() > 12 && parse_number<std::int64_t>(fields[4]) &&
        fields[5].find('.') != line.npos) {
      record.duration = logged_time(fields[5], "s");
    }
  }
  // The client chooses its user agent, so a field moves the start only if it agrees with the date.
  constexpr std::int64_t kDifferenceMax = 2'000'000'000;
  const std::int64_t end = seconds_field(line, " msec=").value_or(-1);
  if (end >= *date && end - kDifferenceMax < *date) {
    record.start = end - std::min(end, record.duration.value_or(0));
  } else {
    record.set_end(*date);
  }
  return record;
}

/// An Application Load Balancer begins with the type and stamps the end; a Classic one stamps the
/// start.
std::optional<RequestRecord> read_aws_line(const LogFields& fields) {
  constexpr std::size_t kRequest = 11;
  constexpr std::size_t kCreated = 21;
  const std::size_t first = !fields.empty() && fields[0].ends_with('Z') ? 0 : 1;
  const auto date = fields.size() > first + kRequest ? logged_date(fields[first]) : std::nullopt;
  const auto is_time = [&](std::size_t index) {
    return parse_number<double>(fields[first + index]).has_value();
  };
  if (!date || fields[first + 2].find(':') == std::string_view::npos || !is_time(4) ||
      !is_time(5) || !is_time(6)) {
    return std::nullopt;
  }
  RequestRecord record = logged_request(fields[first + kRequest], fields[first + 7]);
  record.is_connection = record.is_connection || fields[0].starts_with("ws");
  record.duration = 0;
  for (const std::size_t index : {4U, 5U, 6U}) {
    const auto part = logged_time(fields[first + index], "s");
    record.duration =
        part && record.duration ? std::optional(*record.duration + *part) : std::nullopt;
  }
  const auto created = fields.size() > kCreated ? logged_date(fields[kCreated]) : std::nullopt;
  record.start = first == 0 ? *date : created.value_or(*date - record.duration.value_or(0));
  return record;
}

/// Istio puts further texts before the bytes received, the bytes sent and the duration.
std::optional<RequestRecord> read_envoy_line(const LogFields& fields) {
  const auto is_whole = [](std::string_view field) {
    return parse_number<std::int64_t>(field).has_value();
  };
  const auto date =
      fields.size() > 6 && is_whole(fields[2]) ? logged_date(fields[0]) : std::nullopt;
  if (!date || fields[1].find(' ') == std::string_view::npos) {
    return std::nullopt;
  }
  RequestRecord record = logged_request(fields[1], fields[2]);
  record.start = *date;
  const auto received = std::find_if(fields.begin() + 4, fields.end(), is_whole);
  record.duration = fields.end() - received > 2 ? logged_time(received[2], "ms") : std::nullopt;
  record.has_failed = record.has_failed || has_failure_flag(fields[3]);
  for (const std::string_view field : fields) {
    record.is_inbound = record.is_inbound || field.starts_with("inbound|");
    record.is_outbound = record.is_outbound || field.starts_with("outbound|");
  }
  return record;
}

/// The last of five timers is the whole time. With `option logasap`, it is incomplete.
std::optional<RequestRecord> read_haproxy_line(const LogFields& fields) {
  for (std::size_t timers = 3; timers + 2 < fields.size(); ++timers) {
    const auto date = std::ranges::count(fields[timers], '/') == 4 ? logged_date(fields[timers - 3])
                                                                   : std::nullopt;
    if (date) {
      const std::string_view whole = fields[timers].substr(fields[timers].rfind('/') + 1);
      const auto request = std::find_if(fields.rbegin(), fields.rend(), [](std::string_view one) {
        return one.find(' ') != one.npos || one == "<BADREQ>";
      });
      RequestRecord record =
          logged_request(request == fields.rend() ? "" : *request, fields[timers + 1]);
      constexpr std::size_t kState = 5;  // after the status, the bytes and two cookies
      record.has_failed = record.has_failed || (timers + kState < fields.size() &&
                                                has_ended_early(fields[timers + kState]));
      record.start = *date;
      record.duration = whole.starts_with('+') ? std::nullopt : logged_time(whole, "ms");
      return record;
    }
  }
  return std::nullopt;
}

std::string_view first_member(const JsonValue& object, std::string_view names) {
  while (!names.empty()) {
    if (const std::string& text = object[take_until(names, " ")].text; !text.empty()) {
      return text;
    }
  }
  return {};
}

/// Envoy's line begins with its date, so all text before that is a prefix. nginx has the address
/// and the user of the client there.
std::optional<RequestRecord> read_any_format(std::string_view line) {
  const std::size_t date = line.rfind('[', line.find("Z] \""));
  if (line.find("Z] \"") != line.npos && date != line.npos &&
      line.substr(0, date).find(" - ") == line.npos) {
    return read_envoy_line(log_fields_of(line.substr(date)));
  }
  if (auto record = read_nginx_line(line)) {
    return record;
  }
  const LogFields fields = log_fields_of(line);
  for (const auto read : {read_envoy_line, read_aws_line, read_haproxy_line}) {
    if (auto record = read(fields)) {
      return record;
    }
  }
  return std::nullopt;
}

/// Each format has the user agent in quotation marks, or among the captured headers.
std::optional<RequestRecord> read_bare_line(std::string_view line) {
  std::optional<RequestRecord> record = read_any_format(line);
  for (std::size_t at = 0;
       record && !record->is_probe && (at = line.find_first_of("\"{|", at) + 1) > 0;) {
    record->is_probe = is_agent_of_probe(line.substr(at));
  }
  return record;
}

/// A line of `k6 run --out json`, which stamps the end of a request.
std::optional<RequestRecord> read_k6_line(const JsonValue& object) {
  const JsonValue& tags = object["data"]["tags"];
  const std::string& metric = object["metric"].text;
  const bool is_dropped = metric == "dropped_iterations";
  if (object["type"].text != "Point" || (metric != "http_req_duration" && !is_dropped)) {
    return RequestRecord{.is_other_metric = true};
  }
  RequestRecord record = logged_request("GET /", tags["status"].text);
  record.is_dropped = is_dropped;
  record.method = tags["method"].text.empty() ? record.method : tags["method"].text;
  record.target = first_member(tags, "name url");
  record.has_failed = tags["expected_response"].text.empty()
                          ? record.has_failed
                          : tags["expected_response"].text == "false";
  if (const double milliseconds = object["data"]["value"].number().value_or(-1);
      !is_dropped && milliseconds >= 0 && milliseconds < 1e9) {
    record.duration = std::llround(1e6 * milliseconds);
  }
  const std::optional<std::int64_t> end = logged_date(object["data"]["time"].text);
  record.set_end(end.value_or(0));
  return end ? std::optional(record) : std::nullopt;
}

/// The collectors of container logs put the line into a field of their own.
std::optional<RequestRecord> read_json_line(std::string_view text, JsonValue& kept, int depth) {
  std::optional<JsonValue> object = parse_json_object(text);
  if (!object) {
    return std::nullopt;
  }
  kept = std::move(*object);
  const std::optional<RequestRecord> record = read_log_object(kept);
  if (depth > 0 || (record && (!record->method.empty() || record->is_other_metric))) {
    return record;
  }
  const std::string_view inner =
      trimmed(first_member(kept, "log message textPayload MESSAGE line"));
  return inner.starts_with('{') ? read_json_line(inner, kept, depth + 1) : read_bare_line(inner);
}

/// A line of fields such as `status:200`, between tabs or bars (LTSV), as a JSON object. Without
/// members for any other line.
JsonValue labelled_fields(std::string_view line) {
  const std::string_view separator = line.contains('\t') ? "\t" : "|";
  if (!line.contains("status:") || !line.contains(separator)) {
    return {};
  }
  JsonValue object;
  while (!line.empty()) {
    std::string_view value = take_until(line, separator);
    const std::string_view label = value.contains(':') ? take_until(value, ":") : "";
    if (label.empty() || !std::ranges::all_of(label, is_name_letter)) {
      return {};
    }
    const bool is_bracketed = value.starts_with('[') && value.ends_with(']');
    object.members.push_back(
        {.key = std::string(label == "reqtime" ? "request_time"
                            : label == "req"   ? "request"
                                               : label),
         .text = std::string(is_bracketed ? value.substr(1, value.size() - 2) : value)});
  }
  return object;
}

}  // namespace

std::optional<RequestRecord> LogLineReader::read(std::string_view line) {
  constexpr int kPrefixWordsMax = 8;
  line = trimmed(line);
  if (const std::size_t brace = line.find("{\""); line.ends_with('}') && brace != line.npos) {
    if (auto record = read_json_line(line.substr(brace), object_, 0)) {
      return record;
    }
  }
  if (JsonValue fields = labelled_fields(line); !fields.members.empty()) {
    object_ = std::move(fields);
    return read_log_object(object_);
  }
  // A date with a status shows a line of a log, so a prefix can be any words before it.
  for (int words = 0; words <= kPrefixWordsMax && line.find('"') != line.npos; ++words) {
    if (auto record = read_bare_line(line)) {
      return record;
    }
    take_until(line, " ");
    line = trimmed(line);
  }
  return std::nullopt;
}

std::optional<RequestRecord> read_log_object(const JsonValue& object) {
  if (object.find("metric") != nullptr && object.find("data") != nullptr) {
    return read_k6_line(object);
  }
  RequestRecord record = logged_request(
      object["request"].text, first_member(object, "status response_code DownstreamStatus"));
  if (record.method.empty()) {
    record.method = first_member(object, "request_method method RequestMethod");
    record.target = first_member(object, "request_uri uri path RequestPath");
  }
  const std::string& cluster = object["upstream_cluster"].text;
  const JsonValue* const completion = object.find("request_completion");
  const std::string& grpc = object["grpc_status"].text;
  record.is_inbound = cluster.starts_with("inbound|");
  record.is_outbound = cluster.starts_with("outbound|");
  record.is_connection = record.is_connection || record.method == "CONNECT";
  record.has_failed = record.has_failed || has_failure_flag(object["response_flags"].text) ||
                      (completion != nullptr && completion->text != "OK") ||
                      is_failed_grpc_status(grpc);
  record.is_probe =
      is_agent_of_probe(first_member(object, "http_user_agent user_agent request_User-Agent"));
  if (const auto start = logged_date(first_member(object, "StartUTC StartLocal"))) {  // Traefik
    record.start = *start;
    record.duration = logged_time(object["Duration"].text, "ns");
    return record;
  }
  if (const auto start = logged_date(object["start_time"].text)) {
    record.start = *start;
    // Only Envoy's unit is known. Other programs must write theirs.
    record.duration =
        logged_time(object["duration"].text, object.find("response_code") != nullptr ? "ms" : "");
    return record;
  }
  auto end = logged_time(object["msec"].text, "s");
  end =
      end ? end
          : logged_date(first_member(object, "time_iso8601 time_local timestamp @timestamp time"));
  record.duration = logged_time(object["request_time"].text, "s");
  record.set_end(end.value_or(0));
  return end ? std::optional(record) : std::nullopt;
}

}  // namespace napkin
