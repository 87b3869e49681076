#include "import/formats/spans.h"

#include <algorithm>
#include <fstream>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "import/formats/input_file.h"
#include "import/formats/span_links.h"
#include "import/formats/span_meaning.h"
#include "sim/base/encoding.h"
#include "sim/base/mix.h"
#include "sim/base/parse_number.h"
#include "sim/base/ranges.h"
#include "sim/base/units.h"
#include "sim/table/json_stream.h"
#include "sim/table/request_rules.h"

namespace napkin::traced {

namespace {

constexpr const char* kTraceExtensions = ".json .jsonl .ndjson";

constexpr std::string_view kTraceFormats = "traces in OTLP/JSON, or from Jaeger, Tempo or Zipkin";
constexpr std::string_view kInstanceKeys = "service.instance.id k8s.pod.name";
constexpr std::int64_t kSpanNanosecondsMax = std::int64_t{86'400} * 1'000'000'000;
constexpr std::size_t kSpansMax = 20'000'000;

/// Hexadecimal identifiers are equal in any letter case, and with any leading zeros. An empty
/// identifier, and one of zeros, give 0.
std::uint64_t hash_of_identifier(std::string_view text) {
  const bool is_hexadecimal = text.find_first_not_of("0123456789abcdefABCDEF") == text.npos;
  const std::size_t first = is_hexadecimal ? text.find_first_not_of('0') : 0;
  if (first == text.npos || text == "AAAAAAAAAAA=") {
    return 0;
  }
  std::uint64_t hash = 1;
  for (const char letter : text.substr(first)) {
    hash = mix_bits(hash ^ (static_cast<unsigned char>(letter) | (is_hexadecimal ? 0x20U : 0U)));
  }
  return hash | 1U;
}

/// Negative if the value is no time, or is after the year 2200.
std::int64_t nanoseconds_of(const JsonValue& value, std::int64_t unit) {
  const double number = value.number().value_or(-1) * static_cast<double>(unit);
  if (number < 0 || number > 7.3e18) {
    return -1;
  }
  const std::optional<std::int64_t> whole = parse_number<std::int64_t>(value.text);
  return whole ? *whole * unit : static_cast<std::int64_t>(number);
}

SpanKind span_kind_of(std::string_view written) {
  const std::string text = lower_case(written);
  return text == "2" || text.ends_with("server")     ? SpanKind::kServer
         : text == "3" || text.ends_with("client")   ? SpanKind::kClient
         : text == "4" || text.ends_with("producer") ? SpanKind::kProducer
         : text == "5" || text.ends_with("consumer") ? SpanKind::kConsumer
                                                     : SpanKind::kInternal;
}

/// OTLP and Jaeger have a list of keys and values, and Zipkin has an object.
Attributes attributes_of(const JsonValue& written) {
  Attributes attributes;
  for (const JsonValue& member : written.members) {
    const JsonValue& value = written.is_list ? member["value"] : member;
    attributes.all.emplace_back(written.is_list ? member["key"].text : member.key,
                                value.members.empty() ? value.text : value.members.front().text);
  }
  return attributes;
}

/// The JSON encoding of protobuf allows both spellings of a field.
const JsonValue& field_of(const JsonValue& object, std::string_view camel, std::string_view snake) {
  const JsonValue* const found = object.find(camel);
  return found != nullptr ? *found : object[snake];
}

/// Takes the spans out of the JSON of all formats. In OTLP and Jaeger, the service may follow its
/// spans, so spans are pending until the enclosing object ends.
class SpanReader {
 public:
  SpanReader(Spans& spans, const std::function<void(std::size_t)>& progress)
      : spans_(spans), progress_(progress) {}

  /// Returns false if the file has no spans.
  bool read(const std::filesystem::path& file) {
    file_ = file;
    const std::size_t before = seen_;
    const std::optional<std::uint32_t> cut =
        read_json_file(file, kTraceFormats, [this](const JsonValue& object, std::string_view list) {
          return take(object, list);
        });
    if (cut) {
      spans_.notes.push_back(
          fmt::format("{} ends within line {}; the rest of that line is left out.",
                      file.filename().string(),
                      *cut));
      pending_.clear();
    }
    finish({}, {});
    return seen_ > before;
  }

  /// Applies what only all files together show.
  void complete() {
    std::map<std::uint32_t, std::size_t> spaces;  // by the plain name of a service
    for (const auto& [whole, plain] : plain_names_) {
      ++spaces[plain];
    }
    std::set<std::pair<std::uint32_t, std::uint32_t>> creators;  // service and queue
    for (Span& span : spans_.all) {
      span.failed = span.failed || late_failures_.contains({span.trace, span.id});
      if (const auto found = plain_names_.find(span.service);
          found != plain_names_.end() && spaces[found->second] == 1) {
        span.service = found->second;
      }
      if (span.creates) {
        creators.emplace(span.service, span.peer);
      }
    }
    for (Span& span : spans_.all) {
      if (span.kind == SpanKind::kProducer && !span.creates &&
          creators.contains({span.service, span.peer})) {
        span.kind = SpanKind::kInternal;
      }
    }
    find_producers(spans_);
    if (late_ > 0) {
      spans_.notes.push_back(
          fmt::format("Of {} later additions to spans, only the errors are read.", late_));
    }
  }

 private:
  struct Pending {
    Span span;
    std::string process;  // of Jaeger
  };

  bool take(const JsonValue& object, std::string_view list) {
    if (list == "attributes" || list == "tags" || list == "references" || list == "links" ||
        list == "values") {
      return false;
    }
    if (object.find("span_id") != nullptr && object.find("service") != nullptr) {
      refuse_at({file_},
                "napkin does not read the spans of Datadog",
                "send them to the file exporter of an OpenTelemetry Collector");
    }
    if (list == "spans" && object.find("operationName") != nullptr) {
      add_jaeger(object);
    } else if (list == "spans") {
      add_otlp(object);
    } else if (list.empty() && object.find("traceId") != nullptr && object.find("id") != nullptr) {
      add_zipkin(object);
    } else if (const JsonValue* const processes = object.find("processes")) {
      finish({}, *processes);
    } else if (is_among(list, "resourceSpans resource_spans batches")) {
      const Attributes resource = attributes_of(object["resource"]["attributes"]);
      finish(resource, {});
    }
    return true;
  }

  void add_otlp(const JsonValue& written) {
    const std::string& code = written["status"]["code"].text;
    Span span{
        .trace = hash_of_identifier(field_of(written, "traceId", "trace_id").text),
        .id = hash_of_identifier(field_of(written, "spanId", "span_id").text),
        .parent = hash_of_identifier(field_of(written, "parentSpanId", "parent_span_id").text),
        .start = nanoseconds_of(field_of(written, "startTimeUnixNano", "start_time_unix_nano"), 1),
        .kind = span_kind_of(written["kind"].text),
        .failed = code == "2" || code.ends_with("ERROR")};
    span.duration =
        nanoseconds_of(field_of(written, "endTimeUnixNano", "end_time_unix_nano"), 1) - span.start;
    if (const std::vector<JsonValue>& links = written["links"].members; !links.empty()) {
      span.link = link_to(hash_of_identifier(field_of(links.front(), "traceId", "trace_id").text),
                          hash_of_identifier(field_of(links.front(), "spanId", "span_id").text));
    }
    add(span, written["name"].text, attributes_of(written["attributes"]), "");
  }

  void add_jaeger(const JsonValue& written) {
    const Attributes tags = attributes_of(written["tags"]);
    Span span{.trace = hash_of_identifier(written["traceID"].text),
              .id = hash_of_identifier(written["spanID"].text),
              .parent = hash_of_identifier(written["parentSpanID"].text),
              .start = nanoseconds_of(written["startTime"], 1000),
              .duration = nanoseconds_of(written["duration"], 1000),
              .kind = span_kind_of(tags.first_of("span.kind"))};
    for (const JsonValue& reference : written["references"].members) {
      const std::uint64_t trace = hash_of_identifier(reference["traceID"].text);
      if ((trace == 0 || trace == span.trace) &&
          (span.parent == 0 || reference["refType"].text == "CHILD_OF")) {
        span.parent = hash_of_identifier(reference["spanID"].text);
        span.is_detached = reference["refType"].text == "FOLLOWS_FROM";
      } else if (span.link == 0) {
        span.link =
            link_to(trace == 0 ? span.trace : trace, hash_of_identifier(reference["spanID"].text));
      }
    }
    if (const JsonValue* const process = written.find("process")) {
      set_service((*process)["serviceName"].text, attributes_of((*process)["tags"]), span);
    }
    add(span, written["operationName"].text, tags, written["processID"].text);
  }

  void add_zipkin(const JsonValue& written) {
    Attributes tags = attributes_of(written["tags"]);
    tags.all.emplace_back("peer.service", written["remoteEndpoint"]["serviceName"].text);
    tags.all.emplace_back("net.peer.ip", written["remoteEndpoint"]["ipv4"].text);
    tags.all.emplace_back("net.peer.port", written["remoteEndpoint"]["port"].text);
    Span span{.trace = hash_of_identifier(written["traceId"].text),
              .id = hash_of_identifier(written["id"].text),
              .parent = hash_of_identifier(written["parentId"].text),
              .start = nanoseconds_of(written["timestamp"], 1000),
              .duration = nanoseconds_of(written["duration"], 1000),
              .kind = span_kind_of(written["kind"].text),
              .failed = written["tags"].find("error") != nullptr};
    if (written.find("timestamp") == nullptr && written.find("duration") == nullptr) {
      ++late_;
      if (span.failed ||
          is_failed_status(parse_number<int>(tags.first_of("http.status_code")).value_or(200))) {
        late_failures_.emplace(span.trace, span.id);
      }
      return;
    }
    set_service(written["localEndpoint"]["serviceName"].text, tags, span);
    add(span, written["name"].text, tags, "");
  }

  void add(Span span, std::string_view name, const Attributes& tags, const std::string& process) {
    constexpr std::size_t kProgressEvery = 100'000;
    if (++seen_ % kProgressEvery == 0) {
      progress_(seen_);
    }
    if (seen_ > kSpansMax) {
      refuse_at({file_}, "the files have more than 20M spans", "export a shorter interval");
    }
    if (span.trace == 0 || span.id == 0 || span.start <= 0 || span.duration < 0 ||
        span.duration > kSpanNanosecondsMax) {
      ++spans_.impossible;
      return;
    }
    interpret(name, tags, spans_.texts, span);
    if (span.service != 0) {
      spans_.all.push_back(span);
    } else {
      pending_.push_back({span, process});
    }
  }

  void set_service(std::string_view name, const Attributes& resource, Span& span) {
    span.service = spans_.texts.number_of(std::string(name.empty() ? "service" : name));
    span.instance = spans_.texts.number_of(std::string(resource.first_of(kInstanceKeys)));
    const std::string_view language = resource.first_of("telemetry.sdk.language");
    if (!language.empty()) {
      spans_.languages[span.service] = language;
    }
    span.process = spans_.texts.number_of(std::string(resource.first_of("process.pid")));
    if (const std::string_view space = resource.first_of("service.namespace"); !space.empty()) {
      const std::uint32_t plain =
          std::exchange(span.service, spans_.texts.number_of(fmt::format("{}/{}", space, name)));
      plain_names_[span.service] = plain;
      if (!language.empty()) {
        spans_.languages[span.service] = language;
      }
    }
  }

  /// Gives the pending spans the service of their resource, or of their process.
  void finish(const Attributes& resource, const JsonValue& processes) {
    std::map<std::string, Span> known;  // by process
    for (auto& [span, process] : pending_) {
      const auto [found, is_new] = known.try_emplace(process);
      const JsonValue* const written = is_new ? processes.find(process) : nullptr;
      if (written != nullptr) {
        set_service(
            (*written)["serviceName"].text, attributes_of((*written)["tags"]), found->second);
      } else if (is_new) {
        set_service(resource.first_of("service.name"), resource, found->second);
      }
      span.service = found->second.service;
      span.instance = found->second.instance;
      span.process = found->second.process;
      spans_.all.push_back(span);
    }
    pending_.clear();
  }

  Spans& spans_;
  const std::function<void(std::size_t)>& progress_;
  std::filesystem::path file_;
  std::vector<Pending> pending_;
  std::size_t seen_ = 0;
  std::map<std::uint32_t, std::uint32_t> plain_names_;  // of services, by the name with a namespace
  std::size_t late_ = 0;  // parts of Zipkin spans that were sent afterwards
  std::set<std::pair<std::uint64_t, std::uint64_t>> late_failures_;  // trace and span
};

}  // namespace

std::uint32_t Texts::number_of(const std::string& text) {
  const auto [found, is_new] =
      numbers_.try_emplace(text, static_cast<std::uint32_t>(texts_.size()));
  if (is_new) {
    texts_.push_back(text);
  }
  return found->second;
}

std::vector<std::filesystem::path> trace_files_below(const std::string& path) {
  constexpr std::size_t kStartBytes = 64;
  std::vector<std::filesystem::path> files = files_below(path, kTraceExtensions);
  for (const std::filesystem::path& log : files_below(path, ".log .txt .out")) {
    std::string start(kStartBytes, ' ');
    std::ifstream(log, std::ios::binary).read(start.data(), kStartBytes);
    start = decode_file(start);
    if (start.starts_with('{') && start.find("\"resourceSpans\"") != std::string::npos) {
      files.push_back(log);
    }
  }
  return files;
}

Spans read_spans(const std::vector<std::string>& paths,
                 const std::function<void(std::size_t)>& progress) {
  Spans spans;
  SpanReader reader(spans, progress);
  std::vector<std::filesystem::path> files;
  for (const std::string& path : paths) {
    const std::vector<std::filesystem::path> below = trace_files_below(path);
    files = joined(std::move(files), below.empty() ? files_of({path}, kTraceExtensions) : below);
  }
  std::vector<std::string> empty;
  for (const std::filesystem::path& file : files) {
    if (!reader.read(file)) {
      empty.push_back(file.filename().string());
    }
  }
  if (empty.size() == files.size()) {
    refuse_at({paths.front()},
              "this is not a file of traces: it contains no spans",
              fmt::format("expected {}", kTraceFormats));
  }
  if (!empty.empty()) {
    spans.notes.push_back(
        fmt::format("Files without spans: {}, such as {}.", empty.size(), empty.front()));
  }
  reader.complete();
  return spans;
}

}  // namespace napkin::traced
