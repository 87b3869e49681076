#include "models/common/embedded/held_reader.h"

#include <chrono>  // hours

#include "models/common/calls/ring_note.h"

namespace napkin::components {

HeldReader::HeldReader(const BehindKeys& keys,
                       bool has_leases,
                       const std::string& name,
                       Host& host,
                       const Directory& directory)
    : keys_(keys),
      host_(host),
      caller_(host,
              directory.resolve(keys.call),
              keys.policy,
              RandomStream(host.region().seed(), host.name(), "behind " + name)),
      may_have_ring_(may_have_ring(keys.call, directory)) {
  constexpr Duration kUntilItEnds = std::chrono::hours(24 * 365);
  if (has_leases) {
    leases_.emplace(kUntilItEnds);
  }
}

std::optional<HeldReader::Lease> HeldReader::lease(std::uint64_t object) {
  const auto token = leases_->on_miss(object, host_.kernel().now());
  return token ? std::optional<Lease>(std::in_place, *this, object, *token) : std::nullopt;
}

Task<void> HeldReader::wait(std::uint64_t object, const Request& request) {
  const Time since = host_.kernel().now();
  co_await waiting_.wait(object, host_.tasks(), request.deadline);
  host_.note_wait(request.trace, *caller_.target().component, since);
}

void HeldReader::on_change(std::uint64_t object) {
  if (leases_) {
    leases_->on_delete(object);
    waiting_.notify(object);
  }
}

bool HeldReader::end(std::uint64_t object, std::uint64_t token) {
  const bool is_valid = leases_->on_fill(object, token, host_.kernel().now());
  if (is_valid) {
    waiting_.notify(object);
  }
  return is_valid;
}

Task<Reply> HeldReader::read(Request request) {
  request.bytes = static_cast<std::uint32_t>(keys_.bytes);
  Reply reply = co_await caller_.call(request, keys_.timeout.with(caller_.client_keys()));
  if (may_have_ring_) {
    reply.content = Content();
  }
  co_return reply;
}

}  // namespace napkin::components
