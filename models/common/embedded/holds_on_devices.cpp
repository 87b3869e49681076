// The structures of users. See holds.h.
#include "models/algorithms/base/id_slots.h"
#include "models/algorithms/hash/mix.h"
#include "models/common/embedded/holds.h"
#include "sim/component/simulator_limit.h"

namespace napkin::components {

namespace {

using structures::Command;
using structures::Structure;
using structures::StructurePlan;

/// One user's view of a structure that all users share. The same key of two users maps to two
/// different keys. Two of a billion keys have the same hash with a probability of 3%.
class SharedStructure final : public Structure {
 public:
  explicit SharedStructure(Structure& all) : all_(all) {}

  Reply apply(const Command& command) override {
    Command own = command;
    own.key = algorithms::mix64(command.user, command.key);
    return all_.apply(own);
  }

  [[nodiscard]] std::uint64_t digest() const override { return all_.digest(); }

  [[nodiscard]] std::unique_ptr<Structure> copy() const override { return all_.copy(); }

 private:
  Structure& all_;
};

}  // namespace

/// One structure of all users.
class HeldOnDevices::Copies {
 public:
  Copies(Host& host, const StructurePlan& plan, std::uint64_t rows)
      : host_(host), plan_(plan), rows_(rows) {
    clear();
  }

  Reply perform(const Command& command) {
    if (plan_.has_equal_keys) {
      SharedStructure shared(*unchanged_);
      Reply reply = structures::perform(shared, command);
      report_limit(host_, unchanged_->reached_limit());
      return reply;
    }
    const std::uint32_t slot = users_.find(command.user);
    return slot == algorithms::IdSlots::kNone ? perform_first(command)
                                              : perform_on(*own_[slot], command);
  }

  void for_each(const Visitor& visit) const {
    visit(*unchanged_);
    for (const std::unique_ptr<Structure>& own : own_) {
      visit(*own);
    }
  }

  void clear() {
    users_ = {};
    own_.clear();
    unchanged_ = make_for(0);
    digest_ = unchanged_->digest();
  }

 private:
  [[nodiscard]] std::unique_ptr<Structure> make_for(std::uint64_t user) const {
    return plan_.make({.number = user, .rows = rows_});
  }

  Reply perform_on(Structure& structure, const Command& command) {
    Reply reply = structures::perform(structure, command);
    report_limit(host_, structure.reached_limit());
    return reply;
  }

  /// Users without changes share one structure. A user gets a separate one with the first change.
  Reply perform_first(const Command& command) {
    const Reply reply = perform_on(*unchanged_, command);
    if (unchanged_->digest() == digest_) {
      return reply;
    }
    unchanged_ = make_for(0);
    users_.insert(command.user);
    own_.push_back(make_for(command.user));
    return perform_on(*own_.back(), command);
  }

  Host& host_;
  const StructurePlan& plan_;
  std::uint64_t rows_;                           // see CopyInfo
  std::unique_ptr<Structure> unchanged_;         // or of all users, if the keys are equal
  std::uint64_t digest_ = 0;                     // of the structure without changes
  algorithms::IdSlots users_;                    // with changes
  std::vector<std::unique_ptr<Structure>> own_;  // by slot
};

HeldOnDevices::HeldOnDevices(const HoldsKeys& holds, Host& host, const Directory& directory)
    : Held(holds, host, Owner::kUser, directory) {
  for (const auto& [name, held] : holds) {
    structures_.push_back(std::make_unique<Copies>(host, held.plan, held.plan.rows(directory)));
  }
}

HeldOnDevices::~HeldOnDevices() = default;

Reply HeldOnDevices::perform_in(std::size_t structure, const Command& command) {
  return structures_[structure]->perform(command);
}

void HeldOnDevices::for_each_copy(std::size_t structure, const Visitor& visit) const {
  structures_[structure]->for_each(visit);
}

void HeldOnDevices::host_crashed(DiskFate disk) {
  if (disk == DiskFate::kLost) {
    keep_counts();
    for (const auto& structure : structures_) {
      structure->clear();
    }
  }
}

}  // namespace napkin::components
