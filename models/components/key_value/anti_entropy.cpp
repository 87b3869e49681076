#include "models/components/key_value/anti_entropy.h"

#include <algorithm>
#include <span>
#include <utility>

#include "models/algorithms/hash/mix.h"
#include "models/components/key_value/checks/write_observer.h"
#include "sim/component/simulator_limit.h"
#include "sim/net/call.h"
#include "sim/net/gather.h"

namespace napkin::components {

namespace {

/// CPU time to read and hash the version of a key.
constexpr Duration kHashTime = 200ns;
/// The longest time that a node waits for an answer. The other one may have to hash many keys.
constexpr Duration kPatienceMax = 30s;
/// Copies in one message, or under way at once.
constexpr std::size_t kBatch = 64;

}  // namespace

/// A request to another node during a comparison.
struct AntiEntropy::Question {
  enum class Kind : std::uint8_t {
    kRoot,     ///< build a tree of our common keys, and reply with its root
    kHashes,   ///< of these nodes of the tree
    kEntries,  ///< the keys and versions of these buckets
    kCopies,   ///< the present versions of these keys, with their values
    kEnd,      ///< delete the tree
  };

  Kind kind = Kind::kRoot;
  bool with_first_rows = false;  ///< the tree must have the keys that exist at the start
  bool is_restoring = false;     ///< the node that asks has lost its disk
  std::vector<std::uint64_t> numbers{};
};

struct AntiEntropy::Answer {
  bool with_first_rows = false;
  std::vector<std::uint64_t> hashes{};
  std::vector<Entry> entries{};
  std::vector<Siblings> siblings{};    ///< with vector clocks: those of the copies, in this order
  std::vector<std::uint32_t> sizes{};  ///< of their values
};

AntiEntropy::AntiEntropy(const Parts& parts)
    : parts_(parts),
      costs_(parts.host.region().seed(), parts.host.name(), "repair cost"),
      patience_(parts.options.timeout) {
  if (parts.options.compare_every > Duration::zero()) {
    parts.host.run_in_background([this] { return work(); });
  }
}

void AntiEntropy::forget(bool disk_lost) {
  shown_.clear();
  if (disk_lost && lost_at_ == kTimeMax) {
    lost_at_ = parts_.host.kernel().now();
  }
}

/// Compares with one other node after the other, so that the work is spread over time.
Task<void> AntiEntropy::work() {
  if (lost_at_ != kTimeMax && !parts_.options.refills_by_stream) {
    co_await restore();
  }
  while (true) {
    co_await parts_.host.sleep(parts_.options.compare_every);
    const std::size_t members = ring().members.size();
    for (std::size_t step = 0; step < members; ++step) {
      last_ = algorithms::NodeId{
          static_cast<std::uint32_t>((algorithms::number_of(last_) + 1) % members)};
      if (algorithms::number_of(last_) != parts_.self &&
          parts_.peers.seems_up(algorithms::number_of(last_))) {
        break;
      }
    }
    if (algorithms::number_of(last_) != parts_.self && lost_at_ == kTimeMax) {
      co_await compare(last_);
    }
  }
}

/// Fills an empty disk from all other owners. Nodes that are down compare their copies when they
/// are back.
Task<void> AntiEntropy::restore() {
  std::vector<algorithms::NodeId> left;
  for (std::uint32_t node = 0; node < ring().members.size(); ++node) {
    if (node != parts_.self) {
      left.push_back(algorithms::NodeId{node});
    }
  }
  while (!left.empty()) {
    std::vector<algorithms::NodeId> failed;
    for (const algorithms::NodeId peer : left) {
      if (!co_await compare(peer) && parts_.peers.seems_up(algorithms::number_of(peer))) {
        failed.push_back(peer);
      }
    }
    left = std::move(failed);
    if (!left.empty()) {
      co_await parts_.host.sleep(parts_.options.timeout);
    }
  }
  end_restore(has_all_first_rows());
}

void AntiEntropy::end_restore(bool has_first_rows) {
  if (has_first_rows) {
    parts_.copies.regain_first_rows();
  }
  restore_time_ += parts_.host.kernel().now() - std::exchange(lost_at_, kTimeMax);
  ++restored_;
}

bool AntiEntropy::has_all_first_rows() const {
  const algorithms::NodeId self{parts_.self};
  for (std::uint64_t key = 0; key < parts_.copies.rows(); ++key) {
    if (parts_.copies.version_of(key) == 0 && std::ranges::count(ring().owners(key), self) > 0) {
      return false;
    }
  }
  return true;
}

/// False if the other node did not answer in time.
Task<bool> AntiEntropy::compare(algorithms::NodeId peer) {
  const Reply root = co_await ask(peer,
                                  {.kind = Question::Kind::kRoot,
                                   .with_first_rows = !parts_.copies.has_first_rows(),
                                   .is_restoring = lost_at_ != kTimeMax});
  if (!root.ok()) {
    co_return false;
  }
  const Snapshot mine = snapshot(peer, root.content.as<Answer>().with_first_rows);
  co_await parts_.host.work(kHashTime * static_cast<std::int64_t>(mine.entries.size()));
  std::vector<std::uint64_t> buckets;
  if (root.content.as<Answer>().hashes.front() != mine.tree.root()) {
    if (!co_await find_differences(peer, mine, buckets)) {
      co_return false;
    }
  }
  for (std::size_t first = 0; first < buckets.size(); first += kBatch) {
    const auto part =
        std::span(buckets).subspan(first).first(std::min(kBatch, buckets.size() - first));
    if (!co_await repair(peer, mine, part)) {
      co_return false;
    }
  }
  co_await ask(peer, {.kind = Question::Kind::kEnd});
  patience_ = parts_.options.timeout;
  co_return true;
}

/// Descends both trees from their roots, which differ.
Task<bool> AntiEntropy::find_differences(algorithms::NodeId peer,
                                         const Snapshot& mine,
                                         std::vector<std::uint64_t>& buckets) {
  const std::size_t first_bucket = mine.tree.buckets_count();
  std::vector<std::uint64_t> different{1};
  while (!different.empty() && different.front() < first_bucket) {
    std::vector<std::uint64_t> children;
    for (const std::uint64_t node : different) {
      children.insert(children.end(), {2 * node, 2 * node + 1});
    }
    const Reply reply = co_await ask(peer, {.kind = Question::Kind::kHashes, .numbers = children});
    if (!reply.ok()) {
      co_return false;
    }
    const std::vector<std::uint64_t>& hashes = reply.content.as<Answer>().hashes;
    different.clear();
    for (std::size_t index = 0; index < children.size(); ++index) {
      if (hashes[index] != mine.tree.node(children[index])) {
        different.push_back(children[index]);
      }
    }
  }
  for (const std::uint64_t node : different) {
    buckets.push_back(node - first_bucket);
  }
  co_return true;
}

/// Exchanges the newer versions of some buckets, in both directions.
Task<bool> AntiEntropy::repair(algorithms::NodeId peer,
                               const Snapshot& mine,
                               std::span<const std::uint64_t> buckets) {
  const Reply reply = co_await ask(
      peer, {.kind = Question::Kind::kEntries, .numbers = {buckets.begin(), buckets.end()}});
  if (!reply.ok()) {
    co_return false;
  }
  std::map<std::uint64_t, std::uint64_t> theirs;
  for (const Entry& entry : reply.content.as<Answer>().entries) {
    theirs[entry.key] = entry.version;
  }
  // With vector clocks, each of them may have siblings that the other one lacks.
  const bool is_ordered = !parts_.options.has_siblings();
  std::vector<Entry> newer_here;
  for (const Entry& entry : entries_of(mine, buckets)) {
    const auto found = theirs.find(entry.key);
    const std::uint64_t version = found == theirs.end() ? 0 : found->second;
    if (is_ordered ? version < entry.version : version != entry.version) {
      newer_here.push_back({.key = entry.key, .version = version});
    }
    if (found != theirs.end() &&
        (is_ordered ? version <= entry.version : version == entry.version)) {
      theirs.erase(found);
    }
  }
  std::vector<std::uint64_t> newer_there;
  for (const auto& [key, version] : theirs) {
    newer_there.push_back(key);
  }
  if (!co_await pull(peer, std::move(newer_there))) {
    co_return false;
  }
  std::erase_if(newer_here, [this](const Entry& entry) {
    return parts_.copies.version_of(entry.key) == entry.version;
  });
  co_return co_await push(peer, newer_here);
}

Task<bool> AntiEntropy::pull(algorithms::NodeId peer, std::vector<std::uint64_t> keys) {
  while (!keys.empty()) {
    const std::size_t count = std::min(kBatch, keys.size());
    const Reply reply =
        co_await ask(peer,
                     {.kind = Question::Kind::kCopies,
                      .numbers = {keys.end() - static_cast<std::ptrdiff_t>(count), keys.end()}});
    if (!reply.ok()) {
      co_return false;
    }
    co_await work_on(count, parts_.options.write);
    const auto& answer = reply.content.as<Answer>();
    for (std::size_t index = 0; index < answer.entries.size(); ++index) {
      const Entry& entry = answer.entries[index];
      const std::uint32_t bytes = answer.sizes[index];
      StoredVersion stored{.version = entry.version};
      if (parts_.options.has_siblings() && entry.version != 0) {
        stored.siblings = Content::of(answer.siblings[index]);
      }
      if (parts_.disk.exists()) {
        co_await parts_.disk.write(entry.key, bytes);
      }
      parts_.copies.keep(entry.key, stored, bytes);
    }
    repaired_ += static_cast<std::int64_t>(count);
    keys.resize(keys.size() - count);
  }
  co_return true;
}

/// Sends the copies of keys that the other node has in an older version.
Task<bool> AntiEntropy::push(algorithms::NodeId peer, const std::vector<Entry>& outdated) {
  for (std::size_t first = 0; first < outdated.size(); first += kBatch) {
    const std::size_t count = std::min(kBatch, outdated.size() - first);
    const Time deadline = add_checked(parts_.host.kernel().now(), parts_.options.timeout);
    Gather stored(parts_.host, count);
    for (std::size_t index = first; index < first + count; ++index) {
      const StoredVersion copy = parts_.copies.find(outdated[index].key);
      const std::uint32_t bytes = parts_.copies.bytes_to_move(outdated[index].key);
      stored.send(ring().member(peer),
                  {.operation = parts_.operations.store,
                   .bytes = bytes,
                   .key = outdated[index].key,
                   .user = ReportedWrite::kNowhere,
                   .value = copy.version,
                   .deadline = deadline,
                   .content = copy.siblings});
      bytes_ += bytes;
    }
    co_await stored.until_all_ended(deadline);
    repaired_ += static_cast<std::int64_t>(stored.successes());
    if (stored.successes() < count) {
      co_return false;
    }
  }
  co_return true;
}

Task<Reply> AntiEntropy::ask(algorithms::NodeId peer, Question question) {
  const std::size_t bytes = sizeof(std::uint64_t) * (2 + question.numbers.size());
  const Request request{.operation = parts_.operations.compare,
                        .bytes = static_cast<std::uint32_t>(bytes),
                        .value = parts_.self,
                        .deadline = add_checked(parts_.host.kernel().now(), patience_),
                        .content = Content::of(std::move(question))};
  const Reply reply = co_await Call(parts_.host, ring().member(peer), request);
  bytes_ += request.bytes + reply.bytes;
  if (reply.status == Status::kTimeout) {  // the message is lost, or the answer takes longer
    patience_ = std::min(2 * patience_, kPatienceMax);
  }
  co_return reply;
}

Task<Reply> AntiEntropy::answer(const Request& request) {
  const Content content = request.content;
  const auto& question = content.as<Question>();
  const algorithms::NodeId peer{static_cast<std::uint32_t>(request.value)};
  Answer answer;
  std::size_t bytes = sizeof(std::uint64_t);
  if (question.kind == Question::Kind::kRoot) {
    // This node fetches all copies itself. If both have lost their disks, one must begin.
    if (lost_at_ != kTimeMax && !question.is_restoring) {
      co_return Reply::failed(Status::kConflict);
    }
    answer.with_first_rows = !parts_.options.refills_by_stream &&
                             (question.with_first_rows || !parts_.copies.has_first_rows());
    Snapshot shown = snapshot(peer, answer.with_first_rows);
    co_await parts_.host.work(kHashTime * static_cast<std::int64_t>(shown.entries.size()));
    answer.hashes.push_back(shown.tree.root());
    shown_.insert_or_assign(peer, std::move(shown));
  }
  const auto shown = shown_.find(peer);
  if (shown == shown_.end()) {
    co_return Reply::failed(Status::kConflict);  // this node has restarted since
  }
  switch (question.kind) {
    case Question::Kind::kRoot:
      break;
    case Question::Kind::kHashes:
      for (const std::uint64_t number : question.numbers) {
        answer.hashes.push_back(shown->second.tree.node(number));
      }
      break;
    case Question::Kind::kEntries:
      answer.entries = entries_of(shown->second, question.numbers);
      break;
    case Question::Kind::kCopies:
      co_await work_on(question.numbers.size(), parts_.options.read);
      for (const std::uint64_t key : question.numbers) {
        if (parts_.disk.exists()) {
          co_await parts_.disk.read(key);
        }
        const StoredVersion copy = parts_.copies.find(key);
        answer.entries.push_back({.key = key, .version = copy.version});
        if (parts_.options.has_siblings()) {
          answer.siblings.push_back(copy.siblings.empty() ? Siblings()
                                                          : copy.siblings.as<Siblings>());
        }
        bytes += answer.sizes.emplace_back(parts_.copies.bytes_to_move(key));
      }
      break;
    case Question::Kind::kEnd:
      shown_.erase(shown);
      break;
  }
  bytes += answer.hashes.size() * sizeof(std::uint64_t) +
           answer.entries.size() * 2 * sizeof(std::uint64_t);  // key and version
  co_return Reply{.bytes = message_bytes(parts_.host, bytes),
                  .content = Content::of(std::move(answer))};
}

AntiEntropy::Snapshot AntiEntropy::snapshot(algorithms::NodeId peer, bool with_first_rows) const {
  Snapshot result{.tree = algorithms::MerkleTree(parts_.options.tree_depth), .entries = {}};
  const algorithms::NodeId self{parts_.self};
  const auto add = [&](std::uint64_t key, std::uint64_t version) {
    const auto owners = ring().owners(key);
    if (version != 0 && std::ranges::find(owners, peer) != owners.end() &&
        std::ranges::find(owners, self) != owners.end()) {
      const std::uint64_t hash = algorithms::mix64(key);
      result.tree.add(hash, version);
      result.entries.push_back({.hash = hash, .key = key, .version = version});
    }
  };
  const KeyCopies& copies = parts_.copies;
  for (std::uint32_t slot = 0; slot < copies.slots(); ++slot) {
    if (!with_first_rows || copies.key_at(slot) >= copies.rows()) {
      // Without `with_first_rows`, a key that still has its first version counts as absent.
      const std::uint64_t version = copies.version_of(copies.key_at(slot));
      add(copies.key_at(slot), version == kFirstVersion && !with_first_rows ? 0 : version);
    }
  }
  for (std::uint64_t key = 0; with_first_rows && key < copies.rows(); ++key) {
    add(key, copies.version_of(key));
  }
  std::ranges::sort(result.entries, {}, &Entry::hash);
  return result;
}

std::vector<AntiEntropy::Entry> AntiEntropy::entries_of(const Snapshot& snapshot,
                                                        std::span<const std::uint64_t> buckets) {
  std::vector<Entry> entries;
  for (const std::uint64_t bucket : buckets) {
    const auto [first, last] = snapshot.tree.range_of(bucket);
    entries.insert(entries.end(),
                   std::ranges::lower_bound(snapshot.entries, first, {}, &Entry::hash),
                   std::ranges::upper_bound(snapshot.entries, last, {}, &Entry::hash));
  }
  return entries;
}

Task<void> AntiEntropy::work_on(std::size_t copies, const Law& cost) {
  Duration total{0};
  for (std::size_t copy = 0; copy < copies; ++copy) {
    total += cost.sample_duration(costs_);
  }
  co_await parts_.host.work(total);
}

}  // namespace napkin::components
