#include "sim/component/disk_keys.h"

namespace napkin {

std::optional<DiskOptions> DiskKeys::options() const {
  if (!disk && !flush && !credits) {
    return std::nullopt;
  }
  DiskOptions options = disk.value_or(DiskOptions::flash());
  options.flush = flush;
  if (credits) {
    const auto most = static_cast<double>(credits->balance);
    options.credits = {.baseline = credits->baseline, .most = most, .first = credits->start * most};
    options.burst = credits->burst.value_or(0);
  }
  return options;
}

void DiskKeys::add_to(Profile& profile) const {
  if (disk || flush) {
    profile.limits.push_back(
        {.name = "disk", .use = Profile::Use::kUnknown, .key = disk ? "disk" : "flush"});
  }
  if (credits) {
    profile.limits.push_back(
        {.name = "disk_credits", .use = Profile::Use::kUnknown, .key = "disk_credits.baseline"});
  }
}

void declare(Declaration<DiskCreditKeys>& keys) {
  keys.about("Credits of a burstable disk: an access of up to 256KiB costs one");
  keys.rate("baseline", &DiskCreditKeys::baseline)
      .at_least("1/min")
      .required()
      .help("credits that the disk earns; its accesses when the balance is empty")
      .given()
      .more();
  keys.rate("burst", &DiskCreditKeys::burst)
      .at_least("1/min")
      .help("most accesses while it has credits; default: the speed of the disk")
      .given()
      .more();
  keys.count("balance", &DiskCreditKeys::balance)
      .required()
      .help("most credits that it saves; 0: a fixed limit of accesses")
      .given()
      .more()
      .lumps(Lumping::kSteady);
  keys.ratio("start", &DiskCreditKeys::start)
      .otherwise("100%")
      .help("share of the balance at the start of the run")
      .design()
      .lumps(Lumping::kSteady);
}

void declare(Declaration<DiskKeys>& keys) {
  keys.about("A disk");
  keys.choice<DiskOptions>("disk",
                           &DiskKeys::disk,
                           {{"hard_disk", DiskOptions::hard_disk()},
                            {"flash", DiskOptions::flash()},
                            {"memory", DiskOptions::memory()}})
      .help(
          "a durable write waits for it and holds no core meanwhile; default: data is durable at "
          "once")
      .design();
  keys.law("flush", &DiskKeys::flush)
      .help(
          "time until a write is durable, such as 1ms for a network disk; one flush serves all "
          "writes that wait; default: that of the disk")
      .given()
      .lumps(Lumping::kStall);
  keys.object("disk_credits", &DiskKeys::credits)
      .help("a baseline of accesses and a balance for more, as of a cloud disk; default: no limit");
}

}  // namespace napkin
