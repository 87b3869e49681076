#pragma once

#include <memory>
#include <stdexcept>
#include <string>
#include <string_view>
#include <utility>

#include "models/structures/list.h"
#include "models/structures/structure_kind.h"
#include "sim/yaml/loader.h"

namespace napkin::structures {

/// A structure with the keys of a scenario, to which a test sends commands:
///
///     Tried counters("counters", "start: 10");
///     EXPECT_EQ(counters.call("read", {.key = 1}).value, 10);
class Tried {
 public:
  explicit Tried(const std::string& kind, const std::string& keys = "{}", CopyInfo info = {})
      : kind_(*StructureKinds::find(kind)) {
    Diagnostics diagnostics;
    const Node node = load_text(std::make_shared<Source>(Source{"test.yaml", keys}), diagnostics);
    const StructurePlan plan = kind_.read(node, ReadContext(diagnostics), {});
    diagnostics.throw_if_any();
    structure_ = plan.make(info);
  }

  /// Another copy with the same state.
  Tried(const Tried& other) : kind_(other.kind_), structure_(other.structure_->copy()) {}

  Reply call(std::string_view operation, Command command) {
    command.operation = 0;
    while (kind_.operations().at(command.operation).name != operation) {
      ++command.operation;
    }
    return structure_->apply(command);
  }

  /// The same for a reply that is a list.
  List list(std::string_view operation, const Command& command) {
    return call(operation, command).content.as<Items>().list.value();
  }

  [[nodiscard]] std::uint64_t digest() const { return structure_->digest(); }

 private:
  const StructureKind& kind_;
  std::unique_ptr<Structure> structure_;
};

}  // namespace napkin::structures
