#include <algorithm>
#include <unordered_map>

#include "models/algorithms/hash/mix.h"
#include "models/structures/structure_kind.h"

namespace napkin::structures {

namespace {

/// The files on a device: those of its user, and those that others share with this user. Several
/// people may change a file at the same time.
class Folder final : public StructureOf<Folder> {
 public:
  static constexpr std::string_view kKind = "folder";

  struct Options {};

  Folder(const Options& /*options*/, const CopyInfo& /*info*/) {}

  static bool has_equal_keys(const Options& /*options*/) { return true; }

  /// The user replaces one block.
  Reply edit(const Command& command) {
    const auto file = files_.find(command.key);
    if (file == files_.end()) {
      return Reply::failed(Status::kNotFound);
    }
    const std::uint64_t place = command.random % file->second.saved.list.size();
    std::vector<Change>& changes = file->second.changes;
    std::erase_if(changes, [place](const Change& change) { return change.place == place; });
    changes.push_back({.place = place, .block = command.random});
    digest_ += algorithms::mix64(command.key, command.random);
    return {.value = 1};
  }

  Reply read(const Command& command) {
    const auto file = files_.find(command.key);
    if (file == files_.end()) {
      return no_list();
    }
    Reply reply = list_reply(file->second.present(), Arguments::kAll);
    reply.version = file->second.saved.version;
    List unsaved;
    for (const Change& change : file->second.changes) {
      unsaved.push_back(change.block);
    }
    reply.content =
        Content::of(Items{.list = reply.content.as<Items>().list, .missing = std::move(unsaved)});
    return reply;
  }

  /// Takes over a new version. Changes that it contains are saved; the device keeps the others on
  /// top of it. An older version is ignored, because two downloads may end in the wrong order.
  Reply keep(const Command& command) {
    if (!command.arguments().value || command.arguments().value->list.empty()) {
      return Reply::failed(Status::kConflict);
    }
    File& file = files_[command.key];
    if (command.arguments().value->version < file.saved.version) {
      return {.value = file.changes.size()};
    }
    file.saved = *command.arguments().value;
    std::erase_if(file.changes, [&file](const Change& change) {
      return std::ranges::find(file.saved.list, change.block) != file.saved.list.end();
    });
    digest_ += algorithms::mix64(command.key, file.saved.version);
    return {.value = file.changes.size()};
  }

  Reply missing(const Command& command) {
    const auto file = files_.find(command.key);
    List blocks = command.arguments().value ? command.arguments().value->list : List();
    if (file != files_.end()) {
      const List& own = file->second.saved.list;
      const std::vector<Change>& changes = file->second.changes;
      std::erase_if(blocks, [&](std::uint64_t block) {
        return std::ranges::find(own, block) != own.end() ||
               std::ranges::find(changes, block, &Change::block) != changes.end();
      });
    }
    return list_reply(std::move(blocks), Arguments::kAll);
  }

  [[nodiscard]] std::uint64_t digest() const override { return digest_; }

 private:
  struct Change {
    std::uint64_t place = 0;
    std::uint64_t block = 0;
  };

  struct File {
    PassedReply saved;
    std::vector<Change> changes;  // not saved yet

    [[nodiscard]] List present() const {
      List blocks = saved.list;
      for (const Change& change : changes) {
        blocks[change.place % blocks.size()] = change.block;
      }
      return blocks;
    }
  };

  std::unordered_map<std::uint64_t, File> files_;  // never iterated
  std::uint64_t digest_ = 0;
};

void declare(Declaration<Folder::Options>& keys) {
  keys.about("The files on a device, with changes that are not saved yet");
}

void declare(Operations<Folder>& operations) {
  operations.add("edit", &Folder::edit)
      .returns(Result::kNumber)
      .help("the user changes one block of the file; not_found if it is not on the device");
  operations.add("read", &Folder::read)
      .unlogged()
      .returns(Result::kList)
      .help(
          "returns the blocks with all changes; .missing are those that are not saved yet, "
          ".version is "
          "that of the last saved file");
  operations.add("keep", &Folder::keep)
      .returns(Result::kNumber)
      .help(
          "takes over the value, unless it is an older version; returns the number of changes that "
          "are not saved");
  operations.add("missing", &Folder::missing)
      .unlogged()
      .returns(Result::kList)
      .help("returns the blocks of the value, a file, that are not on the device");
}

const StructureRegistration<Folder> registration;

}  // namespace

}  // namespace napkin::structures
