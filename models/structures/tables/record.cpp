#include <map>
#include <optional>
#include <string>

#include "models/algorithms/hash/mix.h"
#include "models/structures/structure_kind.h"

namespace napkin::structures {

namespace {

/// One record with many writers, under optimistic concurrency control. A write fails with a
/// conflict if the record has changed since the writer read it.
///
/// Real callers carry the version that they have read. Here the record keeps it, by the number that
/// each request carries, until that request has written.
class Record final : public StructureOf<Record> {
 public:
  static constexpr std::string_view kKind = "record";
  static constexpr bool kOneServer = true;

  struct Options {
    std::optional<Law> read;
    std::optional<Law> write;
  };

  static std::map<std::string, Law> works(const Options& options) {
    std::map<std::string, Law> works;
    if (options.read) {
      works.emplace("read", *options.read);
    }
    if (options.write) {
      works.emplace("write", *options.write);
    }
    return works;
  }

  Record(const Options& /*options*/, const CopyInfo& /*info*/) {}

  Reply read(const Command& command) {
    take_read(command.value);
    read_[command.value] = version_;
    digest_of_reads_ += algorithms::mix64(command.value, version_);
    return {.value = command.value, .version = version_};
  }

  Reply write(const Command& command) {
    ++writes_;
    const bool is_current = take_read(command.value);
    version_ += is_current ? 1 : 0;
    conflicts_ += is_current ? 0 : 1;
    return {.status = is_current ? Status::kOk : Status::kConflict,
            .value = command.value,
            .version = version_};
  }

  [[nodiscard]] std::uint64_t digest() const override {
    return algorithms::mix64(version_, digest_of_reads_);
  }

  void restart_statistics() override {
    writes_ = 0;
    conflicts_ = 0;
  }

  [[nodiscard]] std::int64_t writes() const { return writes_; }

  [[nodiscard]] std::int64_t conflicts() const { return conflicts_; }

 private:
  /// Forgets the read of a writer. True if the writer has read the present version.
  bool take_read(std::uint64_t writer) {
    const auto read = read_.extract(writer);
    digest_of_reads_ -= read ? algorithms::mix64(writer, read.mapped()) : 0;
    return read && read.mapped() == version_;
  }

  std::uint64_t digest_of_reads_ = 0;
  std::uint64_t version_ = 0;
  std::map<std::uint64_t, std::uint64_t> read_;  // the version that each writer has read
  std::int64_t writes_ = 0;
  std::int64_t conflicts_ = 0;
};

void declare(Declaration<Record::Options>& keys) {
  keys.about("One record with many writers, under optimistic concurrency control");
  keys.law("read", &Record::Options::read)
      .role(KeyRole::kCpuTime)
      .help("CPU time of a read; default: work")
      .given();
  keys.law("write", &Record::Options::write)
      .role(KeyRole::kCpuTime)
      .help("CPU time of a write, accepted or not; default: work")
      .given();
}

void declare(Operations<Record>& operations) {
  // A read is logged, because a replica needs it to judge the write.
  operations.add("read", &Record::read)
      .help("returns the record, which the request may then write");
  operations.add("write", &Record::write)
      .help("changes the record; conflict if it has changed since this request read it");
}

void declare(StructureMeasures<Record>& measures) {
  measures.total("writes", "requests", &Record::writes)
      .of_run()
      .help("attempts to change a record");
  measures.total("conflicts", "requests", &Record::conflicts)
      .of_run()
      .help("writes refused because the record had changed");
}

const StructureRegistration<Record> registration;

}  // namespace

}  // namespace napkin::structures
