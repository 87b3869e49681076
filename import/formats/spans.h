// Recorded spans in one form, for all formats of traces.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <filesystem>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

namespace napkin::traced {

/// Numbers for texts that repeat. The empty text has the number 0.
class Texts {
 public:
  [[nodiscard]] std::uint32_t number_of(const std::string& text);

  [[nodiscard]] const std::string& operator[](std::uint32_t number) const { return texts_[number]; }

 private:
  std::deque<std::string> texts_{""};
  std::unordered_map<std::string, std::uint32_t> numbers_{{"", 0}};
};

enum class SpanKind : std::uint8_t {
  kInternal,
  kClient,
  kServer,
  kProducer,
  kConsumer,
  kReceiver,  ///< a consumer that only fetches messages
  kPoolWait,  ///< the wait for a connection
};

/// A command to a cache for one key. Only hashes of the key are kept.
struct CacheAccess {
  enum class Command : std::uint8_t { kNone, kRead, kWrite, kDelete };

  Command command = Command::kNone;
  std::uint32_t family = 0;  ///< the same for `product:17` and `product:18`
  std::uint64_t key = 0;     ///< 0 if the span hides it
};

/// Texts are numbers in `Spans::texts`, and identifiers are hashes.
struct Span {
  std::uint64_t trace = 0;
  std::uint64_t id = 0;
  std::uint64_t parent = 0;   ///< 0: none
  std::int64_t start = 0;     ///< nanoseconds since 1970
  std::int64_t duration = 0;  ///< nanoseconds
  std::uint32_t service = 0;
  std::uint32_t instance = 0;
  std::uint32_t name = 0;      ///< without identifiers: "GET /users/:id"
  std::uint32_t peer = 0;      ///< the address of the called server, or the name of a queue
  std::uint32_t system = 0;    ///< of a database or a cache: "postgresql"
  std::uint32_t process = 0;   ///< within its instance
  std::uint32_t group = 0;     ///< of consumers that share the messages of a queue
  std::uint32_t messages = 0;  ///< of a batch; 0: not stated
  std::uint64_t link = 0;      ///< the span that has sent its first message; 0: not traced
  SpanKind kind = SpanKind::kInternal;
  bool failed = false;
  bool is_probe = false;       ///< a health check or a scrape
  bool is_connection = false;  ///< a WebSocket or a tunnel
  bool is_detached = false;    ///< its parent does not wait for it
  bool creates = false;        ///< a message, which a further span sends
  CacheAccess access{};
};

/// The facts of an access log whose lines stand in for spans.
struct LogOrigin {
  std::size_t requests = 0;
  double sampling = 1;  ///< the share of them that became spans
  bool has_durations = true;
};

struct Spans {
  std::optional<LogOrigin> log{};
  std::deque<Span> all;
  Texts texts;
  std::unordered_map<std::uint32_t, std::string> languages;  ///< of the SDK, by service
  std::size_t impossible = 0;      ///< spans that are left out for their identifiers or times
  std::vector<std::string> notes;  ///< about the files, one sentence each
};

/// The files below a folder that may have traces: JSON, and logs into which a collector has written
/// OTLP. Empty for a file.
[[nodiscard]] std::vector<std::filesystem::path> trace_files_below(const std::string& path);

/// Reads OTLP/JSON and the JSON of Jaeger, Tempo and Zipkin (version 2) from files and folders.
/// `progress` receives the number of spans after each 100,000. Throws ScenarioError.
[[nodiscard]] Spans read_spans(const std::vector<std::string>& paths,
                               const std::function<void(std::size_t)>& progress);

}  // namespace napkin::traced
