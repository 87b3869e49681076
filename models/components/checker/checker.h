#pragma once

#include <cstdint>   // uint8_t, uint64_t
#include <memory>    // unique_ptr
#include <optional>  // optional
#include <vector>    // vector

#include "models/components/checker/promise.h"
#include "sim/component/component_kind.h"
#include "sim/component/witness.h"

namespace napkin::components {

/// Compares the replies that users get with the writes that were acknowledged to them. It has no
/// host and sends no message. See promise.h.
class Checker final : public Component, public Witness {
 public:
  static constexpr std::string_view kKind = "checker";
  static constexpr std::string_view kSynonyms = "auditor oracle";

  enum class Rule : std::uint8_t { kLatest, kNames, kItems, kCount, kOnce, kStock, kRate };

  /// A number of a request or of its reply.
  enum class Field : std::uint8_t { kKey, kUser, kValue, kReply, kNone };

  // NOLINTNEXTLINE(clang-analyzer-optin.performance.Padding): the order is by subject
  struct Options {
    Rule promise = Rule::kLatest;
    std::vector<CallReference> writes;
    std::vector<CallReference> reads;
    Duration stale_for{0};
    std::optional<checking::Excuse> excused;
    Field write_key = Field::kKey;
    Field write_value = Field::kValue;
    Field read_key = Field::kKey;
    bool picks_written = false;
    std::optional<CallReference> via;
    bool existing = false;
    std::optional<Duration> lasts;
    bool stable = false;
    std::optional<std::size_t> newest;
    bool in_order = false;
    std::uint64_t start = 0;
    std::uint64_t each = 1;
    std::optional<std::uint64_t> names_below;
    std::uint64_t limit = 1;
    Duration per{0};
    bool accepts_all = false;
  };

  [[nodiscard]] static Profile profile(const Options& options) {
    return {.checked_reads = options.existing ? std::vector<CallReference>() : options.reads};
  }

  Checker(const ComponentContext& context, const Options& options);
  ~Checker() override;

  void connect(const Directory& directory) override;
  void start() override;
  Endpoint* route(const Request& request, Host& caller, const Endpoint* avoid) override;
  void restart_statistics() override;
  void report_notices(Notices& notices) const override;
  void close_checks() override;
  [[nodiscard]] std::int64_t open_checks() const override;

  [[nodiscard]] std::optional<Victim> first_victim() const override { return first_victim_; }

  /// The verdicts until now.
  [[nodiscard]] const checking::AnswerTally& tally() const;

 private:
  class Writes;
  class Reads;

  [[nodiscard]] checking::PromiseTerms terms() const;
  void keep_victim(const Request& read, Time begun, Time now);

  Options options_;
  World& world_;
  std::unique_ptr<Directory> directory_;
  std::unique_ptr<checking::Promise> promise_;  // null before the start
  std::unique_ptr<Writes> writes_;
  std::unique_ptr<Reads> reads_;
  std::optional<Victim> first_victim_;
};

namespace checking {
void declare(Declaration<Excuse>& keys);
}  // namespace checking

void declare(Declaration<Checker::Options>& keys);
void declare(Measures<Checker>& measures);

}  // namespace napkin::components
