#include "models/components/key_value/node_disk.h"

#include <algorithm>

namespace napkin::components {

NodeDisk::NodeDisk(Host& host, const KeyValueOptions& options)
    : host_(host), merges_(options.has_siblings()) {
  if (options.engine && exists()) {
    engine_ = options.engine->make(host,
                                   {.rows = static_cast<std::uint64_t>(options.rows),
                                    .servers = static_cast<std::uint64_t>(options.nodes),
                                    .copies = static_cast<std::uint64_t>(options.total_copies()),
                                    .row_bytes = static_cast<std::uint64_t>(
                                        std::max<std::int64_t>(options.first_bytes(), 1))});
  }
}

Task<void> NodeDisk::read(std::uint64_t key, TraceRef trace) {
  if (engine_) {
    const Time since = host_.kernel().now();
    host_.mark_disk(trace);
    co_await engine_->read({.key = key}, 1);
    host_.note(trace, kByDisk, since);
  }
}

Task<void> NodeDisk::write(std::uint64_t key, std::uint64_t bytes, TraceRef trace) {
  const Time since = host_.kernel().now();
  host_.mark_disk(trace);
  if (engine_) {
    if (merges_) {
      co_await engine_->read({.key = key}, 1);
    }
    co_await engine_->change({.key = key});
  }
  co_await host_.write_durably(bytes);
  host_.note(trace, kByDisk, since);
}

}  // namespace napkin::components
