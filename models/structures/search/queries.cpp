#include "models/structures/search/search_queries.h"
#include "models/structures/structure_kind.h"

namespace napkin::structures {

namespace {

/// Search queries as people type them: a generated world without state.
class Queries final : public StructureOf<Queries> {
 public:
  static constexpr std::string_view kKind = "queries";
  static constexpr StructurePromise kPromise = StructurePromise::kNothing;

  struct Options {};

  Queries(const Options& /*options*/, const CopyInfo& /*info*/) {}

  Reply prefix(const Command& command) {
    return {.value = query_prefix(command.key, command.value)};
  }

  Reply whole(const Command& command) {
    return {.value = query_prefix(command.key, kQueryLetters)};
  }

  [[nodiscard]] std::uint64_t digest() const override { return 0; }
};

void declare(Declaration<Queries::Options>& keys) {
  keys.about("Generated search queries of 20 letters, which need no memory; 1 is the most popular");
}

void declare(Operations<Queries>& operations) {
  operations.add("prefix", &Queries::prefix)
      .unlogged()
      .returns(Result::kNumber)
      .help("returns a number for the first letters of the query; the value says how many");
  operations.add("whole", &Queries::whole)
      .unlogged()
      .returns(Result::kNumber)
      .help("returns a number for all letters of the query");
}

const StructureRegistration<Queries> registration;

}  // namespace

}  // namespace napkin::structures
