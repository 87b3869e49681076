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

Task<void> NodeDisk::read(std::uint64_t key) {
  if (engine_) {
    co_await engine_->read({.key = key}, 1);
  }
}

Task<void> NodeDisk::write(std::uint64_t key, std::uint64_t bytes) {
  if (engine_) {
    if (merges_) {
      co_await engine_->read({.key = key}, 1);
    }
    co_await engine_->change({.key = key});
  }
  co_await host_.write_durably(bytes);
}

}  // namespace napkin::components
