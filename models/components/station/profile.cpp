#include <algorithm>

#include "models/components/station/station.h"

namespace napkin::components {

namespace {

using Precision = Profile::Precision;

Profile::Discipline discipline_of(const Stations::Options& options) {
  switch (options.discipline) {
    case Discipline::kFifo:
    case Discipline::kLifo:  // the mean does not depend on the order
      return Profile::Discipline::kFirstComeFirstServed;
    case Discipline::kShared:
      return Profile::Discipline::kShared;
    default:
      return Profile::Discipline::kOther;
  }
}

Precision precision_of(const Stations::Options& options) {
  if (options.queue || options.patience || options.copies > 1) {
    return Precision::kLowerBound;
  }
  return options.vacation || options.up || options.admit ? Precision::kMeans : Precision::kTimes;
}

/// The copies of a request that are served for certain, from start to end.
double copies_served(const Stations::Options& options) {
  const bool are_cancelled =
      options.cancel && options.need.value_or(options.copies) < options.copies;
  return options.queue || options.patience || are_cancelled ? 0
                                                            : static_cast<double>(options.copies);
}

}  // namespace

Profile Stations::profile(const Options& options) {
  Profile profile;
  profile.servers = {{.instances = options.stations,
                      .each = options.servers,
                      .discipline = discipline_of(options)}};
  const auto add = [&](std::string name, const Law& service) {
    profile.operations.push_back({.name = std::move(name),
                                  .works = {{service, copies_served(options)}},
                                  .precision = precision_of(options),
                                  .may_do_more = precision_of(options) == Precision::kLowerBound});
    Profile::Operation& added =
        profile.operations.back();  // its copies are served at the same time
    added.works.front().lane = added.add_lane({.share = 1 / std::max(copies_served(options), 1.0)});
  };
  for (const auto& [name, keys] : options.classes) {
    add(name, keys.service.value_or(options.service));
  }
  if (options.classes.empty()) {
    add(std::string(kOnlyOperation), options.service);
  }
  if (options.wait_as) {
    profile.measured = {*options.wait_as};
  }
  return profile;
}

}  // namespace napkin::components
