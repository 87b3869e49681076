// The thresholds by which the facts of a run become a cause. sim/stats/fullness.h has those of
// utilisation.
#pragma once

#include <cstddef>

#include "sim/kernel/time.h"

namespace napkin {

/// A share that no second explanation can also have.
inline constexpr double kMostOfAll = 0.5;

/// Times and rates of two short stretches of a steady run differ by less than this factor.
inline constexpr double kClearlyMore = 1.5;

/// With fewer arrivals, chance alone gives that factor.
inline constexpr int kArrivalsMin = 20;

/// The same two for victims, of which a run keeps only a small sample.
inline constexpr int kFarMore = 3;
inline constexpr int kVictimsMin = 4;

/// Harm that begins later after the end of an event is not from it: usual timeouts have fired by
/// then.
inline constexpr Duration kHarmBeginsWithin = 2s;

/// In a long run, the sampled victims are about one such stretch apart.
inline constexpr int kStretchesOfRun = 20;

/// An onset is known to one window of the series, and a queue needs another one to build up.
inline constexpr int kOnsetWindows = 2;

/// A planned change without an end may act for this part of the run, as a rolling deployment does.
inline constexpr int kPlannedPart = 4;

/// The first such part of the time before an overload is free of its build-up.
inline constexpr int kCalmPart = 4;

/// A few instances stand for a large fleet, whose pairs would be too many to compare.
inline constexpr std::size_t kInstancesFollowed = 8;

/// A standstill of 1% of the time reaches p99.
inline constexpr double kThrottledMin = 0.01;

/// A pause of the collector also delays the requests that follow it, so half of that is enough.
inline constexpr double kPausedMin = 0.005;

/// A shorter queue refuses requests by chance, also at a low load.
inline constexpr double kQueueMin = 20;

/// A limit with room for so many standard deviations refuses about one request in a thousand.
inline constexpr double kDeviationsOfRoom = 3;

/// Two measurements of one utilisation differ by less, unless the capacity has changed.
inline constexpr double kSameUse = 0.05;

/// A queue that is known only from samples lies between these multiples of its true length.
inline constexpr double kSampledQueueLeast = 0.25;
inline constexpr double kSampledQueueMost = 1.2;

/// Victims in this share of a fault show that no caller has noticed it; the sample misses its end.
inline constexpr double kThroughout = 0.75;

/// An advised timeout is up to so many times the old one, and must still fit the objective.
inline constexpr double kTimeoutsInLimit = 4;

/// A smaller share of first attempts is within the error of the sample of senders.
inline constexpr double kFirstAttemptsMin = 0.1;

}  // namespace napkin
