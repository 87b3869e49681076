// An append-only list of bookings, and its reconciliation with other books.
//
// A ledger ignores a repeated transaction. A journal records what happened, also twice: the charges
// of a provider, or a log from which readers rebuild their totals.
#include <algorithm>
#include <limits>
#include <unordered_map>
#include <utility>
#include <vector>

#include "models/algorithms/hash/mix.h"
#include "models/algorithms/payments/reconciliation.h"
#include "models/structures/structure_kind.h"

namespace napkin::structures {

namespace {

/// Bookings in the order of their arrival. A reply with bookings lists their keys, and has their
/// amounts as its context.
class Journal final : public StructureOf<Journal> {
 public:
  static constexpr std::string_view kKind = "journal";
  static constexpr StructurePromise kPromise = StructurePromise::kNothing;
  static constexpr bool kOneServer = true;

  struct Options {
    Duration grace{0};
  };

  Journal(const Options& options, const CopyInfo& /*info*/) : options_(options) {}

  Reply add(const Command& command) {
    bookings_.push_back(
        {.reference = command.key, .amount = amount_of(command.value), .booked_at = command.now});
    const bool is_first = amounts_.try_emplace(command.key, command.value).second;
    digest_ = algorithms::mix64(digest_, algorithms::mix64(command.key, command.value));
    return {.value = is_first ? 1U : 0U};
  }

  Reply read(const Command& command) {
    const auto amount = amounts_.find(command.key);
    return amount == amounts_.end() ? Reply::failed(Status::kNotFound)
                                    : Reply{.value = amount->second};
  }

  Reply since(const Command& command) {
    List keys;
    List amounts;
    for (std::uint64_t position = command.value;
         position < bookings_.size() && keys.size() < command.arguments().first;
         ++position) {
      keys.push_back(bookings_[position].reference);
      amounts.push_back(static_cast<std::uint64_t>(bookings_[position].amount));
    }
    Reply reply = list_reply(keys, Arguments::kAll);
    reply.content =
        Content::of(Items{.list = std::move(keys), .missing = {}, .context = std::move(amounts)});
    return reply;
  }

  Reply reconcile(const Command& command) {
    using algorithms::Discrepancy;
    const algorithms::ReconciliationReport report = algorithms::reconcile(
        bookings_, other_books(command), {.grace = options_.grace}, command.now);
    List lacking;
    List unknown;
    differences_ = 0;
    for (const algorithms::ReconciliationItem& item : report.items) {
      differences_ += item.discrepancy == Discrepancy::kPending ? 0 : 1;
      if (item.discrepancy == Discrepancy::kMissingThere) {
        lacking.push_back(item.reference);
      } else if (item.discrepancy == Discrepancy::kMissingHere) {
        unknown.push_back(item.reference);
      }
    }
    Reply reply = list_reply(lacking, Arguments::kAll);
    reply.version = static_cast<std::uint64_t>(differences_);
    reply.content = Content::of(Items{.list = std::move(lacking), .missing = std::move(unknown)});
    return reply;
  }

  [[nodiscard]] std::uint64_t digest() const override { return digest_; }

  [[nodiscard]] auto bookings() const { return static_cast<std::int64_t>(bookings_.size()); }

  [[nodiscard]] auto booked_twice() const {
    return static_cast<std::int64_t>(bookings_.size() - amounts_.size());
  }

  [[nodiscard]] std::int64_t differences() const { return differences_; }

 private:
  static std::int64_t amount_of(std::uint64_t value) {
    return static_cast<std::int64_t>(
        std::min<std::uint64_t>(value, std::numeric_limits<std::int64_t>::max()));
  }

  /// The bookings in the value of the command. Their times are unknown, so none is pending. A list
  /// without amounts agrees with the amounts of this journal.
  [[nodiscard]] std::vector<algorithms::BookedPayment> other_books(const Command& command) const {
    const PassedReply books = command.arguments().value.value_or(PassedReply());
    const bool has_amounts = books.context.size() == books.list.size();
    std::vector<algorithms::BookedPayment> bookings;
    for (std::size_t index = 0; index < books.list.size(); ++index) {
      const auto own = amounts_.find(books.list[index]);
      const std::uint64_t own_amount = own == amounts_.end() ? 0 : own->second;
      bookings.push_back({.reference = books.list[index],
                          .amount = amount_of(has_amounts ? books.context[index] : own_amount),
                          .booked_at = Time::min()});
    }
    return bookings;
  }

  Options options_;
  std::vector<algorithms::BookedPayment> bookings_;
  std::unordered_map<std::uint64_t, std::uint64_t> amounts_;  // of first bookings; never iterated
  std::int64_t differences_ = 0;
  std::uint64_t digest_ = 0;  // of the bookings in their order
};

void declare(Declaration<Journal::Options>& keys) {
  keys.about("Bookings in their order, also repeated ones: a provider's charges, a log of sales");
  keys.duration("grace", &Journal::Options::grace)
      .role(KeyRole::kPeriod)
      .otherwise("0s")
      .help("reconcile leaves out younger bookings that the other books lack")
      .setting()
      .more("", "a missing booking is found later");
}

void declare(Operations<Journal>& operations) {
  operations.add("add", &Journal::add)
      .returns(Result::kNumber)
      .help("appends the key with the value as its amount; returns 1, or 0 if the key came before");
  operations.add("read", &Journal::read)
      .unlogged()
      .returns(Result::kNumber)
      .help("returns the amount of the first booking of the key, or not_found");
  operations.add("since", &Journal::since)
      .unlogged()
      .returns(Result::kList)
      .help("returns the keys of the bookings; the value says how many of them to skip");
  operations.add("reconcile", &Journal::reconcile)
      .returns(Result::kList)
      .help(
          "compares the bookings with the value, such as the entries of a ledger; returns the keys "
          "that the value lacks; .missing are those that the journal lacks; .version counts all "
          "differences, also other amounts and repeated keys");
}

void declare(StructureMeasures<Journal>& measures) {
  measures.final_value("bookings", "bookings", &Journal::bookings).help("bookings in a journal");
  measures.final_value("booked_twice", "bookings", &Journal::booked_twice)
      .of_run(0)
      .direction(Direction::kLowerIsBetter)
      .help("bookings whose key was booked before");
  measures.final_value("differences", "bookings", &Journal::differences)
      .of_run(0)
      .direction(Direction::kLowerIsBetter)
      .help("differences that the last reconciliation found");
}

const StructureRegistration<Journal> registration;

}  // namespace

}  // namespace napkin::structures
