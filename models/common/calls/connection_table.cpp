#include "models/common/calls/connection_table.h"

#include <algorithm>
#include <memory>

#include "sim/component/component.h"
#include "sim/net/model_path.h"

namespace napkin::components {

namespace {

/// After idle connections have caused a refusal, the table counts as full for this time.
constexpr Duration kFullAfterRefusal = 1s;

}  // namespace

ConnectionTable& ConnectionTable::add_to(Host& host, std::int64_t limit) {
  if (of(host) == nullptr) {
    host.resources().push_back(std::make_shared<ConnectionTable>(host, limit));
  }
  return *of(host);
}

ConnectionTable* ConnectionTable::of(Host& host) {
  for (const auto& resource : host.resources()) {
    if (auto* const table = dynamic_cast<ConnectionTable*>(resource.get())) {
      return table;
    }
  }
  return nullptr;
}

ConnectionTable::ConnectionTable(Host& host, std::int64_t limit) : host_(host), limit_(limit) {
  host.add_listener(*this);
}

ConnectionTable::Use::Use(ConnectionTable& table, const Host& caller, const Request& request)
    : table_(table), client_(table.clients_[&caller]) {
  if (client_.waited_for < client_.pooled || table.admits()) {
    running_ = client_.running.insert(client_.running.end(), {.intended = request.intended});
    table.count(client_, 0, 1, 0);
  }
}

ConnectionTable::Use::~Use() {
  if (running_) {
    const bool is_abandoned = (*running_)->is_abandoned;
    client_.running.erase(*running_);
    table_.count(client_, 0, is_abandoned ? 0 : -1, is_abandoned ? -1 : 0);
    ++table_.served_;
  }
}

bool ConnectionTable::open(const Host& caller) {
  Client& client = clients_[&caller];
  const bool is_admitted = admits();
  count(client, is_admitted ? 1 : 0, 0, 0);
  if (!is_admitted && expected_ > limit_ && client.pooled > 0) {
    if (short_pool_ != nullptr && short_pool_ != &caller) {
      note_path(host_, "overbooked");
    }
    short_pool_ = &caller;
  }
  return is_admitted;
}

void ConnectionTable::close(const Host& caller, std::optional<Time> abandoned) {
  Client& client = clients_[&caller];
  const auto is_left = [&](const Running& request) {
    return !request.is_abandoned && request.intended == abandoned;
  };
  const auto running =
      abandoned ? std::ranges::find_if(client.running, is_left) : client.running.end();
  const std::int64_t kept = running == client.running.end() ? 0 : 1;
  if (kept > 0) {
    running->is_abandoned = true;
  }
  count(client, -1, -kept, kept);
}

void ConnectionTable::count(Client& client,
                            std::int64_t pooled,
                            std::int64_t waited_for,
                            std::int64_t abandoned) {
  const Time now = host_.kernel().now();
  busy_ns_ = busy_ns_until(now);
  changed_ = now;
  open_ -= std::max(client.pooled, client.waited_for);
  client.pooled += pooled;
  client.waited_for += waited_for;
  open_ += std::max(client.pooled, client.waited_for) + abandoned;
  pooled_ += pooled;
  in_use_ += waited_for + abandoned;
}

bool ConnectionTable::admits() {
  if (open_ < limit_) {
    return true;
  }
  const Time now = host_.kernel().now();
  busy_ns_ = busy_ns_until(now);
  changed_ = now;
  ++refused_;
  idle_at_refusal_ = open_ - in_use_;
  if (expected_ >= limit_) {
    full_until_ = now + kFullAfterRefusal;
    needed_ = std::max(needed_, expected_);
  }
  record_decision(host_.region(), DecisionType::kRefusedConnection, host_, limit_);
  return false;
}

/// Requests without a pool can have only the connections that the pools leave.
double ConnectionTable::busy_ns_until(Time now) const {
  const auto limit = static_cast<double>(limit_);
  const double share_of_rest = static_cast<double>(open_ - pooled_) /
                               static_cast<double>(std::max<std::int64_t>(limit_ - pooled_, 1));
  const double level = std::max(static_cast<double>(in_use_), share_of_rest * limit);
  const Time full_until = std::clamp(full_until_, changed_, now);
  return busy_ns_ + limit * static_cast<double>((full_until - changed_).count()) +
         level * static_cast<double>((now - full_until).count());
}

/// The requests have ended with their processes.
void ConnectionTable::host_crashed(DiskFate) {
  for (auto& [caller, client] : clients_) {
    count(client, -client.pooled, 0, 0);
  }
}

ResourceState ConnectionTable::state(Time now) const {
  return {.name = "connections",
          .role = ResourceRole::kHeld,
          .capacity = limit_,
          .busy_ns = static_cast<Int128>(busy_ns_until(now)),
          .arrived = served_ + refused_ + in_use_,
          .served = served_,
          .refused = refused_,
          .key = {.path = "max_connections",
                  .value = static_cast<double>(limit_),
                  .needed = static_cast<double>(needed_)}};
}

void ConnectionTable::report_notices(Notices& notices) const {
  if (refused() > 0 && idle_at_refusal_ > 0) {
    notices.add(
        NoticeCode::kRejections,
        host_.name(),
        worded("{server} refused {refused} connections, although {idle} of its {max_connections} "
               "max_connections were idle in pools; make the pools smaller",
               {{"server", host_.name()},
                {"refused", refused()},
                {"idle", idle_at_refusal_},
                {"max_connections", limit_}}));
  }
}

}  // namespace napkin::components
