#include "models/common/replication/backup_host.h"

#include <algorithm>

#include "models/common/replication/member_data.h"
#include "models/structures/movable.h"
#include "sim/net/call.h"
#include "sim/net/gather.h"
#include "sim/net/world.h"

namespace napkin::components {

namespace {

/// The size of a message with data. A disk writes it without a break.
constexpr std::uint64_t kBackupPartBytes = 10'000'000;

/// After this time without an answer, besides that for its bytes, the message is sent again. A
/// member that never answers is left out.
constexpr Duration kBackupTimeout = 1s;
constexpr int kAttempts = 60;

/// The time that the slowest member needs to get and to store a message.
Duration time_to_load(const Host& from, const std::vector<Endpoint*>& members, double bytes) {
  double longest = 0;
  for (const Endpoint* const member : members) {
    const Host& to = member->host();
    double time = 0;
    if (&to.region() != &from.region()) {
      const LinkOptions& line = from.region().line_to(to.region().id()).options;
      const double all_bits = 8 * bytes * static_cast<double>(members.size());
      time += 2 * line.latency.mean() +
              (line.bandwidth_bps > 0 ? 1e9 * all_bits / line.bandwidth_bps : 0);
    }
    if (const std::optional<DiskOptions>& disk = to.options().disk;
        disk && disk->bytes_per_second > 0) {
      time += static_cast<double>(disk->latency.count()) + 1e9 * bytes / disk->bytes_per_second;
    }
    longest = std::max(longest, time);
  }
  return Law::to_duration(longest);
}

}  // namespace

BackupHost::BackupHost(Host& host, const ShardList& shards, const Options& options)
    : Endpoint(host, host.name()),
      send_backup_(host.region().world().operations().id("send_backup")),
      load_backup_(host.region().world().operations().id("load_backup")),
      shards_(shards),
      options_(options),
      due_(options.every),
      on_calendar_(host.kernel()),
      backups_(shards.size()) {
  host.run_in_background([this] { return request_backups(); });
}

Task<void> BackupHost::request_backups() {
  while (true) {
    co_await host().sleep(options_.every);
    if (on_calendar_.is_set()) {
      co_return;
    }
    order_backups();
  }
}

Time BackupHost::date() const {
  return host().kernel().now() + host().region().world().calendar().skipped();
}

/// Only the primary of a shard sends one.
void BackupHost::order_backups() {
  active_at_ = date();
  due_ = add_saturating(due_, options_.every);
  for (const ShardAddresses& shard : shards_) {
    for (Endpoint* const member : shard.members) {
      post(host(), *member, {.operation = send_backup_});
    }
  }
}

void BackupHost::follow_calendar() {
  on_calendar_.set(std::max(due_ - date(), Duration{0}), [this] {
    order_backups();
    follow_calendar();
  });
}

void BackupHost::limit_jump(const std::string& key, JumpLimit& limit) const {
  constexpr Duration kBetweenParts = 2s;
  limit.end_at(due_);
  if (active_at_ > limit.now() - limit.stretch() - kBetweenParts) {
    limit.refuse("a backup is under way", "raise " + key);
  }
}

Task<Reply> BackupHost::handle(const Request& request, Packet&) {
  active_at_ = date();
  if (!request.content.empty()) {
    backups_.resize(shards_.size());
    backups_[request.key] = request.content;
  }
  co_return Reply{};
}

void BackupHost::restore(const KeyPlacement& present) {
  backups_.resize(shards_.size());
  const auto bytes =
      static_cast<std::uint64_t>(options_.bytes / static_cast<double>(present.members()));
  for (const ShardAddresses& shard : shards_) {
    ++open_;
    host().tasks().spawn(restore_shard(shard.shard,
                                       backup_for(shard.shard, present),
                                       shard.shard < present.members() ? bytes : 0));
  }
}

/// The log of the shard at the time of its backup, with the rows that it owns now.
Content BackupHost::backup_for(std::size_t shard, const KeyPlacement& present) const {
  const auto any = std::ranges::find_if(backups_, [](const Content& one) { return !one.empty(); });
  if (any == backups_.end() || &present == shards_.front().placement) {
    return backups_[shard];
  }
  const auto& sample = any->as<DataCopy>();
  DataCopy result(0,
                  backups_[shard].empty() ? MemberLog() : backups_[shard].as<DataCopy>().log,
                  0,
                  sample.structure.get(),
                  present);
  auto& rows = dynamic_cast<structures::Movable&>(*result.structure);
  while (const std::optional<std::uint64_t> key = rows.next_key(0)) {
    rows.set_data(*key, {});
  }
  for (std::size_t source = 0; source < backups_.size(); ++source) {
    if (backups_[source].empty()) {
      continue;
    }
    const auto& saved =
        dynamic_cast<const structures::Movable&>(*backups_[source].as<DataCopy>().structure);
    for (auto key = saved.next_key(0); key;
         key = *key == ~std::uint64_t{0} ? std::nullopt : saved.next_key(*key + 1)) {
      if (sample.placement->owner(*key) == source && present.owner(*key) == shard) {
        rows.set_data(*key, saved.data_of(*key));
      }
    }
  }
  return Content::of(std::move(result));
}

Task<void> BackupHost::restore_shard(std::uint32_t shard, Content backup, std::uint64_t bytes) {
  Request message{.operation = load_backup_, .user = ++restores_};
  for (std::uint64_t rest = bytes; rest > 0; rest -= message.bytes) {
    message.bytes = static_cast<std::uint32_t>(std::min(rest, kBackupPartBytes));
    co_await tell_members(shard, message);
  }
  message.bytes = 0;
  message.value = static_cast<std::uint64_t>(BackupStage::kAdopt);
  message.content = backup;
  co_await tell_members(shard, message);
  message.value = static_cast<std::uint64_t>(BackupStage::kOpen);
  message.content = {};
  co_await tell_members(shard, message);
  --open_;
}

Task<void> BackupHost::tell_members(std::uint32_t shard, const Request& request) {
  Request message = request;
  std::vector<Endpoint*> missing = shards_[shard].members;
  for (int attempt = 0; attempt < kAttempts && !missing.empty(); ++attempt) {
    message.deadline = add_checked(host().kernel().now() + kBackupTimeout,
                                   time_to_load(host(), missing, message.bytes));
    Gather answers(host(), missing.size());
    for (Endpoint* const member : missing) {
      answers.send(*member, message);
    }
    co_await answers.until_all_ended(message.deadline);
    missing.clear();
    for (std::size_t index = 0; index < answers.size(); ++index) {
      if (!answers.ended(index) || answers.reply(index).status == Status::kTimeout) {
        missing.push_back(answers.server(index));
      }
    }
  }
}

}  // namespace napkin::components
