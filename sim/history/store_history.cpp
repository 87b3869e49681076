#include "sim/history/store_history.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "sim/net/host.h"

namespace napkin {

namespace {

/// True if a server or limiter has rejected the request instead of serving it.
bool is_rejection(Status status) {
  return status == Status::kRateLimited || status == Status::kOverloaded ||
         status == Status::kUnavailable || status == Status::kRefused;
}

}  // namespace

StoreCall::Outcome StoreCall::outcome() const {
  if (end == kTimeMax || is_repeated) {
    return Outcome::kUnknown;
  }
  if (is_answer(status)) {
    return Outcome::kDone;
  }
  // A store may reject a write that it has begun, for example without a quorum.
  const bool has_begun = writes && version != 0;
  return is_rejection(status) && !has_begun ? Outcome::kFailed : Outcome::kUnknown;
}

std::int64_t StoreHistory::count_violations(bool (*check)(std::span<const RegisterCall>)) const {
  std::unordered_map<std::uint64_t, std::vector<RegisterCall>> by_key;
  for (const StoreCall& call : calls_) {
    const StoreCall::Outcome outcome = call.outcome();
    const bool counts = call.writes ? call.version != 0 : outcome == StoreCall::Outcome::kDone;
    if (counts && !call.is_divided) {
      by_key[call.key].push_back(
          {.writes = call.writes,
           .value = call.version,
           .begin = call.begin,
           .end = outcome == StoreCall::Outcome::kDone ? call.end : kTimeMax});
    }
  }
  return std::ranges::count_if(by_key, [check](const auto& key) { return !check(key.second); });
}

void StoreHistory::wrote(const Request& request, std::uint64_t version, Time now) {
  const auto sent = sent_.find(&request);
  if (sent != sent_.end()) {
    calls_[sent->second].version = version;
  } else {
    calls_.push_back(
        {.writes = true, .key = request.key, .version = version, .begin = now, .request = request});
  }
}

void StoreHistory::read(const Request& request, std::uint64_t version) {
  const auto sent = sent_.find(&request);
  if (sent != sent_.end()) {
    calls_[sent->second].version = version;
  }
}

void StoreHistory::executed(const Request& request, std::string_view operation, Time now) {
  if (!sent_.contains(&request)) {
    calls_.push_back(
        {.key = request.key, .begin = now, .operation = operation, .request = request});
  }
}

void StoreHistory::divide(const Request& request) {
  const auto sent = sent_.find(&request);
  if (sent != sent_.end()) {
    calls_[sent->second].is_divided = true;
  }
}

std::optional<std::size_t> StoreHistory::call_of(const Request& request) const {
  const auto sent = sent_.find(&request);
  return sent == sent_.end() ? std::nullopt : std::optional(sent->second);
}

/// The network may repeat a forwarded request, too.
void StoreHistory::take_over(const Request& request, std::optional<std::size_t> call) {
  forget(request);
  if (call && std::exchange(calls_[*call].is_taken_over, true)) {
    repeat(*call);
  } else if (call) {
    sent_[&request] = *call;
  }
}

std::size_t StoreHistory::begin(const Host& client, const Request& request) {
  sent_[&request] = calls_.size();
  calls_.push_back({.writes = store_.writes(request.operation),
                    .key = request.key,
                    .client = &client,
                    .begin = client.kernel().now(),
                    .operation = store_.name_of(request.operation),
                    .request = request});
  return calls_.size() - 1;
}

void StoreHistory::end(std::size_t call, const Reply& reply, Time now) {
  calls_[call].status = reply.status;
  calls_[call].end = now;
  calls_[call].reply = reply;
}

}  // namespace napkin
