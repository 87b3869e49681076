#include "models/common/client/server_health.h"

#include <algorithm>
#include <utility>

namespace napkin::components {

Value<std::vector<Status>> failures_value() {
  return values::list_of(values::choice<Status>({{"refused", Status::kRefused},
                                                 {"reset", Status::kReset},
                                                 {"time_out", Status::kTimeout},
                                                 {"timeout", Status::kTimeout},
                                                 {"overloaded", Status::kOverloaded},
                                                 {"unavailable", Status::kUnavailable},
                                                 {"rate_limited", Status::kRateLimited}}));
}

Value<std::int64_t> status_value() {
  return values::count<std::int64_t>().at_least("400").at_most("599");
}

bool counts_status(const HttpStatuses& statuses, const Reply& reply) {
  constexpr std::uint16_t kFirstOfServer = 500;
  return reply.status != Status::kUnavailable || reply.http_status == 0 ||
         (statuses.empty() ? reply.http_status >= kFirstOfServer
                           : std::ranges::count(statuses, reply.http_status) > 0);
}

void declare(Declaration<EjectKeys>& keys) {
  keys.about("How failed requests eject an instance for the time eject_for");
  keys.key("after", &EjectKeys::after, failures_value())
      .at_least(1)
      .otherwise("[refused, reset]")
      .help("failures that count; time_out is the balancer's own timeout")
      .setting()
      .role(KeyRole::kCountedFailures);
  keys.list_of("statuses", &EjectKeys::statuses, status_value())
      .help(
          "only these HTTP statuses of the verb fail count, and only if the request is then "
          "retried; a failure without a status always counts; default: all from 500 on")
      .design();
  keys.count("failures", &EjectKeys::failures)
      .at_least(1)
      .at_most(1000000)
      .otherwise("1")
      .help("failures that eject an instance")
      .setting()
      .less("fault", "one hiccup may take a server out")
      .more("failures", "a dead server is noticed later")
      .usual("1", "100")
      .role(KeyRole::kFailuresInRow)
      .lumps(Lumping::kThreshold);
  keys.choice<EjectKeys::Count>(
          "count",
          &EjectKeys::count,
          {{"in_a_row", EjectKeys::Count::kInARow}, {"recent", EjectKeys::Count::kRecent}})
      .otherwise("in_a_row")
      .help(
          "in_a_row: each success resets the count; recent: only a success at least eject_for "
          "after the last failure does, and each failure prolongs an ejection")
      .setting();
  keys.boolean("trial", &EjectKeys::trial)
      .otherwise("false")
      .help("after an ejection, one request in each eject_for goes there until one succeeds")
      .setting();
  keys.boolean("single", &EjectKeys::single)
      .otherwise("true")
      .help("also eject an instance that is the only one of its component")
      .setting();
  keys.ratio("at_most", &EjectKeys::at_most)
      .more_than("0%")
      .otherwise("100%")
      .help("no further instance is ejected while this share is ejected")
      .setting()
      .more("fault", "fewer instances may be left")
      .less("failures", "a failing instance may keep getting requests")
      .lumps(Lumping::kOfEvent);
  using Rounding = EjectKeys::Rounding;
  keys.choice<Rounding>(
          "rounds",
          &EjectKeys::rounds,
          {{"up", Rounding::kUp}, {"down", Rounding::kDown}, {"down_to_one", Rounding::kDownToOne}})
      .otherwise("up")
      .help(
          "at_most to whole instances; down: 10% of fewer than ten is none; down_to_one: it is one")
      .setting();
  keys.duration("longest", &EjectKeys::longest)
      .more_than("0s")
      .help("each further ejection lasts one eject_for longer, up to this time; default: none does")
      .setting();
  keys.duration("every", &EjectKeys::every)
      .more_than("0s")
      .help("period of the timer that ends ejections; default: each ends on time")
      .setting()
      .usual("100ms", "5min");
}

ServerHealth::Server& ServerHealth::at(std::size_t index) {
  if (index >= servers_.size()) {
    servers_.resize(index + 1);
  }
  return servers_[index];
}

void ServerHealth::forget(std::size_t index) {
  if (index < servers_.size()) {
    admit(servers_[index]);
    doubted_ -= servers_[index].unanswered > 0 ? 1 : 0;
    servers_[index] = {};
  }
  ++version_;
}

void ServerHealth::clear() {
  servers_ = std::vector<Server>();
  doubted_ = 0;
  ejected_ = 0;
  next_end_ = kTimeMax;
  ++version_;
}

void ServerHealth::end_doubts() {
  for (Server& server : servers_) {
    server.unanswered = 0;
  }
  doubted_ = 0;
}

void ServerHealth::on_chosen(std::size_t index, Time now) {
  if (rules_.keys.trial && at(index).is_suspect && !at(index).is_ejected && may_eject()) {
    eject(at(index), end_after(now, rules_.eject_for));
  }
}

ServerHealth::News ServerHealth::on_result(std::size_t index,
                                           Status status,
                                           Time now,
                                           std::optional<Time> sent) {
  const bool is_unknown = index >= servers_.size() && rules_.timeouts == 0;
  if (status == Status::kRejected || (is_unknown && is_answer(status))) {
    return {};  // the caller has given up, or there is nothing to correct
  }
  Server& server = at(index);
  const bool has_replied =
      status != Status::kTimeout && status != Status::kRefused && status != Status::kReset;
  News news;
  if (has_replied) [[likely]] {
    doubted_ -= std::exchange(server.unanswered, 0) > 0 ? 1 : 0;
    server.answered = now;
    if (is_answer(status) && server.failures == 0 && !server.is_suspect && !server.is_missing) {
      return news;
    }
  } else {
    news.has_failed = count_unanswered(server, status, now, sent);
    server.failed = news.has_failed ? now : server.failed;
  }
  if (rules_.eject_for == Duration::zero()) {
    return news;
  }
  if (!rules_.waits_for_probe && is_due(now)) {
    advance(now);
  }
  if (std::ranges::count(rules_.keys.after, status) > 0) {
    news.change = on_failure(server, now);
  } else if (has_replied) {  // an error that does not count shows that the server is alive
    news.change = on_success(server, now, sent);
  } else if (news.has_failed && status == Status::kTimeout) {
    news.change = on_silence(server, now);
  }
  return news;
}

/// True if the server has failed.
bool ServerHealth::count_unanswered(Server& server,
                                    Status status,
                                    Time now,
                                    std::optional<Time> sent) {
  const bool is_down = status != Status::kTimeout;
  if (!is_down && (rules_.timeouts == 0 || (sent && server.answered >= *sent))) {
    return false;
  }
  const auto enough = static_cast<std::int32_t>(std::max<std::int64_t>(rules_.timeouts, 1));
  if (server.unanswered == 0) {
    ++doubted_;
    server.silent_since = sent.value_or(now);
  }
  server.unanswered = is_down ? enough : std::min(server.unanswered + 1, enough);
  return server.unanswered == enough && (is_down || now - server.silent_since >= rules_.silent_for);
}

ServerHealth::Change ServerHealth::on_success(Server& server, Time now, std::optional<Time> sent) {
  // A server that stops still finishes the requests that it has.
  if (rules_.waits_for_probe ? sent && *sent < server.failed : now < server.doubted_until) {
    return Change::kNone;
  }
  server.failures = 0;
  server.is_suspect = false;
  if (rules_.keys.trial || rules_.waits_for_probe) {
    admit(server);
  }
  const bool has_returned = !server.fails_checks && std::exchange(server.is_missing, false);
  return has_returned ? Change::kReturned : Change::kNone;
}

/// Each further timeout prolongs the ejection.
ServerHealth::Change ServerHealth::on_silence(Server& server, Time now) {
  const bool was_ejected = server.is_ejected;
  eject(server, end_after(now, rules_.eject_for));
  server.doubted_until = server.until;
  server.is_suspect = true;
  server.is_missing = true;
  return was_ejected ? Change::kNone : Change::kEjected;
}

ServerHealth::Change ServerHealth::on_failure(Server& server, Time now) {
  const bool counts_recent = rules_.keys.count == EjectKeys::Count::kRecent;
  const bool is_trial = rules_.keys.trial && server.is_suspect && now >= server.doubted_until;
  if (counts_recent) {
    server.doubted_until = std::max(server.doubted_until, end_after(now, rules_.eject_for));
  }
  if (server.is_ejected && !is_trial) {
    server.until = std::max(server.until, server.doubted_until);
    return Change::kNone;
  }
  server.failures += server.failures < rules_.keys.failures ? 1 : 0;
  if (server.failures < rules_.keys.failures && !is_trial) {
    return Change::kNone;
  }
  if (!counts_recent) {
    server.failures = 0;
  }
  if (!server.is_ejected && !may_eject()) {
    return Change::kNone;
  }
  eject(server, end_after(now, next_length(server, now)));
  server.doubted_until = server.until;
  server.is_suspect = true;
  server.is_missing = true;
  return Change::kEjected;
}

ServerHealth::Change ServerHealth::on_check(std::size_t index, bool is_up) {
  if (fails_checks(index) != is_up) {
    return Change::kNone;
  }
  Server& server = at(index);
  server.fails_checks = !is_up;
  ++version_;
  if (is_up && server.is_ejected) {
    return Change::kNone;
  }
  server.is_missing = !is_up;
  return is_up ? Change::kReturned : Change::kEjected;
}

bool ServerHealth::may_eject() const {
  const double most = rules_.keys.at_most;
  const auto share_of = [this](std::size_t servers) {
    return static_cast<double>(servers) / static_cast<double>(in_use_);
  };
  using Rounding = EjectKeys::Rounding;
  const Rounding rounds = rules_.keys.rounds;
  return (rules_.keys.single || in_use_ > 1) &&
         (most >= 1 || (rounds == Rounding::kDownToOne && ejected_ == 0) ||
          (rounds == Rounding::kUp ? share_of(ejected_) < most : share_of(ejected_ + 1) <= most));
}

/// Counts a further ejection. Each period in rotation has cancelled one of the earlier ones.
Duration ServerHealth::next_length(Server& server, Time now) const {
  if (!rules_.keys.longest) {
    return rules_.eject_for;
  }
  const Duration longest = std::max(*rules_.keys.longest, rules_.eject_for);
  const Duration in_rotation = std::max(now - server.until, Duration::zero());
  const std::int64_t cancelled = in_rotation / rules_.keys.every.value_or(rules_.eject_for);
  server.ejections -=
      static_cast<std::int32_t>(std::min<std::int64_t>(cancelled, server.ejections));
  if (rules_.eject_for * server.ejections < longest) {
    ++server.ejections;
  }
  return std::min(rules_.eject_for * server.ejections, longest);
}

Time ServerHealth::end_after(Time now, Duration length) const {
  const Time end = add_checked(now, length);
  if (!rules_.keys.every) {
    return end;
  }
  const Duration every = *rules_.keys.every;
  return add_checked(end, (every - (end % every + rules_.phase) % every) % every);
}

void ServerHealth::eject(Server& server, Time until) {
  ejected_ += server.is_ejected ? 0 : 1;
  server.is_ejected = true;
  server.until = until;
  next_end_ = std::min(next_end_, until);
  ++version_;
}

void ServerHealth::admit(Server& server) {
  if (std::exchange(server.is_ejected, false)) {
    server.until = std::min(server.until, server.doubted_until);
    --ejected_;
    ++version_;
  }
}

std::vector<std::size_t> ServerHealth::advance(Time now) {
  std::vector<std::size_t> probed;
  next_end_ = kTimeMax;
  for (std::size_t index = 0; index < servers_.size(); ++index) {
    Server& server = servers_[index];
    if (server.is_ejected && server.until <= now && rules_.waits_for_probe) {
      server.until = end_after(now, rules_.eject_for);
      probed.push_back(index);
    }
    if (server.is_ejected && server.until > now) {
      next_end_ = std::min(next_end_, server.until);
    } else {
      admit(server);
    }
  }
  return probed;
}

}  // namespace napkin::components
