// The way of a packet through the network: faults, latency and bandwidth.

#include <algorithm>
#include <optional>

#include "sim/net/late_replies.h"
#include "sim/net/model_path.h"
#include "sim/net/packet.h"
#include "sim/net/retransmission.h"
#include "sim/net/user_links.h"
#include "sim/net/world.h"

namespace napkin {

namespace {

/// The line between two hosts of one region.
const LinkOptions& line_within(const Region& region, const Host& from, const Host& to) {
  if (&from == &to || (from.machine() != nullptr && from.machine() == to.machine())) {
    return region.options().same_host;
  }
  return from.zone() == to.zone() ? region.options().same_zone : region.options().same_city;
}

/// A link with the faults of the network cards at its ends. `to` is null for a host of another
/// region, which is not visible here.
LinkOptions worsened(LinkOptions line, const Host& from, const Host* to) {
  from.worsen(line);
  if (to != nullptr) {
    to->worsen(line);
  }
  return line;
}

/// The latency of the access network of one host.
Duration access_latency(const Host& host, RandomStream& random) {
  return host.access() == nullptr ? Duration::zero()
                                  : host.access()->latency.sample_duration(random);
}

/// `to` is null for a request that another region routes on arrival.
Duration latency_on(const LinkOptions& link, Host& from, const Host* to) {
  RandomStream& random = from.network_random();
  if (&from == to) {
    return link.latency.sample_duration(random);  // it needs no network card
  }
  Duration latency = add_saturating(link.latency.sample_duration(random), from.extra_latency);
  latency = add_saturating(latency, access_latency(from, random));
  if (to == nullptr) {
    return latency;
  }
  latency = add_saturating(latency, access_latency(*to, random));
  return &to->region() == &from.region() ? add_saturating(latency, to->extra_latency) : latency;
}

/// True for a device that calls itself, which needs no network.
bool stays_on_device(const Host& from, const Host* to) {
  return &from == to && !from.options().in_data_centre;
}

/// `to` is null for a request that another region routes on arrival.
void count_transfer(Host& from, const Host* to, bool is_same_region, std::uint32_t bytes) {
  const Party receiver = to == nullptr ? Party::kServer : to->party();
  if (!is_server(from.party()) || !is_server(receiver)) {
    const bool is_billed = is_server(from.party()) || from.party() == Party::kEdge;
    from.transfers().to_users += is_billed && receiver == Party::kUser ? bytes : 0;
  } else if (!is_same_region) {
    from.transfers().to_regions += bytes;
  } else if (to != nullptr && from.zone() != to->zone() &&
             is_paid_between(from.party(), receiver, from.owner() == to->owner())) {
    from.transfers().to_zones += bytes;
  }
}

/// When a message that reaches the link of a user at `reached` is on the device. The queues of
/// another region are not visible here.
Time arrival_at_device(
    Host& from, Host& to, std::uint64_t user, Time reached, std::uint32_t bytes) {
  constexpr Duration kLongQueue = 1s;
  UserLinks& links = *to.user_links();
  const Time alone = add_saturating(reached, links.duration_of(bytes));
  if (&from.region() != &to.region()) {
    return alone;
  }
  const Time arrival = links.receive(user, from.kernel().now(), reached, bytes);
  if (arrival - alone > kLongQueue) [[unlikely]] {
    note_path(from, "slow_device");
  }
  return arrival;
}

constexpr Holdup kByCallerCard{Holdup::Kind::kCallerCard, "network"};
constexpr Holdup kByServerCard{Holdup::Kind::kServerCard, "network"};
constexpr Holdup kIntoCaller{Holdup::Kind::kCallerCard, "network_in"};
constexpr Holdup kIntoServer{Holdup::Kind::kServerCard, "network_in"};
constexpr Holdup kByLine{Holdup::Kind::kLine, "network"};

/// The wait lies ahead, but the log of spans knows only the past. So the span has only its length.
inline void note_queue(Host& from, const TraceRef& trace, const Holdup& holdup, Duration wait) {
  constexpr Duration kShort = 500us;  // less than a call takes anyway
  if (wait > kShort) [[unlikely]] {
    from.note(trace, holdup, from.kernel().now() - wait);
  }
}

inline void note_card(Host& from, const TraceRef& trace, bool is_request) {
  note_queue(from,
             trace,
             is_request ? kByCallerCard : kByServerCard,
             from.transmitter().free_at() - from.kernel().now());
}

/// True if the card of `host` can count a message before its arrival, which it would not delay.
inline bool passes_card(Host& host, std::uint32_t bytes) {
  const Time now = host.kernel().now();
  return host.receiver().takes_at_once(now, bytes) &&
         (host.machine() == nullptr || host.machine()->receiver().takes_at_once(now, bytes));
}

inline void count_at_card(Host& host, std::uint32_t bytes) {
  static_cast<void>(host.receiver().take(host.kernel().now(), bytes, Duration::zero()));
  if (Machine* const machine = host.machine()) [[unlikely]] {
    static_cast<void>(machine->receiver().take(host.kernel().now(), bytes, Duration::zero()));
  }
}

Duration time_on(double bandwidth_bps, std::uint32_t bytes) {
  return bandwidth_bps > 0 ? Law::to_duration(8e9 * bytes / bandwidth_bps) : Duration::zero();
}

/// The time of a message on the slowest part of its way before the receiver.
Duration time_to_send(const Host& from, double line_bps, std::uint32_t bytes) {
  const UserLinks* const users = from.user_links();
  return std::max({time_on(from.card_bps(), bytes),
                   time_on(line_bps, bytes),
                   users == nullptr ? Duration::zero() : users->duration_of(bytes)});
}

}  // namespace

/// `own` is the part of the wait that it would also have at an idle card.
void Packet::wait_for_card(Host& host, Time until, Duration own) {
  const Duration wait = until - host.kernel().now();
  note_queue(host,
             request_.trace,
             stage_ == Stage::kRequest ? kIntoServer : kIntoCaller,
             wait - std::max(own, Duration::zero()));
  note_transfer(host.region(), wait);
  host.kernel().schedule_at(until, *this);
}

/// A short transfer decides no timeout, and is not worth an event.
void Packet::note_transfer(Region& here, Duration time) {
  constexpr Duration kShort = 10ms;
  if (stage_ == Stage::kServing) {
    flowed_ = time;
  }
  if (!is_streamed_ || time < kShort) {
    return;
  }
  waiting_.until = std::min(add_saturating(waiting_.until, time), request_.deadline);
  Region& there = caller_.region();
  here.notify(there, Duration::zero(), [&there, id = call_, time] {
    if (PendingCall* const call = there.calls().find(id)) {
      call->on_transfer(time);
    }
  });
}

void Packet::transmit_plainly(Host& from, const LinkOptions& line, std::uint32_t bytes) {
  Kernel& kernel = from.kernel();
  ++from.region().messages().sent;
  blocks_ = 0;
  note_card(from, request_.trace, stage_ == Stage::kRequest);
  const Time start = std::max(kernel.now(), from.transmitter().free_at());
  const Time departure = from.transmitter().depart(kernel.now(), bytes, from.bandwidth_bps());
  flowed_ = std::max(flowed_, departure - start);
  const Duration latency = line.latency.sample_duration(from.network_random());
  deliver(from.region(), add_saturating(departure, latency));
}

/// True if the arrival is already accounted for at the receiver, so that it needs no event.
inline bool Packet::needs_no_event(Region& region, Time arrival) {
  if (stage_ == Stage::kRequest) {
    const std::optional<Status> status =
        call_.expects_reply() || needs_receipt_ || !passes_card(to_.server->host(), request_.bytes)
            ? std::nullopt
            : to_.server->try_to_absorb(request_, arrival);
    if (status) {
      count_at_card(to_.server->host(), needs_card_ ? request_.bytes : 0);
      settle(region, static_cast<std::size_t>(*status));
    }
    return status.has_value();
  }
  if (reply_.is_refusal() && to_.target != nullptr) [[unlikely]] {
    return false;  // the request may go on to another server
  }
  if (!is_joint_ || arrival >= region.undisturbed_until() || !caller_.up() || caller_.paused() ||
      !passes_card(caller_, kHeaderBytes + reply_.bytes)) {
    return false;
  }
  PendingCall* const waiting = region.calls().find(call_);
  if (waiting == nullptr) {
    count_late_reply(caller_, to_.server, reply_);
    if (receipt_.number != 0) {
      to_.server->on_unheard(receipt_);
    }
  } else if (!static_cast<JointCall*>(waiting)->note(reply_, arrival)) {
    return false;
  }
  caller_.count_received(reply_.bytes);
  count_at_card(caller_, needs_card_ ? kHeaderBytes + reply_.bytes : 0);
  region.kernel().mix(static_cast<std::uint64_t>(arrival.count()));
  return true;
}

inline void Packet::deliver(Region& region, Time arrival) {
  if (needs_no_event(region, arrival)) {
    ++region.messages().arrived;
    end();
  } else {
    region.kernel().schedule_at(arrival, *this);
  }
}

/// A host of another region is not visible here.
void Packet::get_lost_between(Host& from, Host* to, bool is_blocked) {
  Region& here = from.region();
  ++(is_blocked ? here.messages().blocked : here.messages().lost);
  from.count_missed();
  if (to != nullptr && &to->region() == &here) {
    to->count_missed();
  }
  get_lost(here, is_blocked);
}

bool Packet::retransmit(
    Host& from, Host* to, double packet_loss, Time& departure, Duration& latency) {
  RandomStream& random = from.network_random();
  const LossyWay way{.packet_loss = packet_loss, .round_trip = add_saturating(latency, latency)};
  std::optional<Duration> handshake = Duration::zero();
  if (connects_first()) {
    handshake = draw_handshake_stall(way, random);
    if (!connect(from.region(), latency, handshake.value_or(kHandshakeGivesUp))) {
      return false;
    }
  }
  const std::uint32_t bytes =
      stage_ == Stage::kRequest ? request_.bytes : kHeaderBytes + reply_.bytes;
  const std::optional<Retransmission> cost = draw_retransmission(way, bytes, random);
  if (!handshake || !cost) {
    get_lost_between(from, to, false);
    return false;
  }
  // The slower of the bandwidth and the losses decides how long the bytes flow.
  departure = add_saturating(departure, std::max(cost->flow - flowed_, Duration::zero()));
  flowed_ = std::max(flowed_, cost->flow);
  latency = add_saturating(latency, cost->stall);
  return true;
}

void Packet::transmit(Host& from, Region& region, Host* to, std::uint32_t bytes) {
  Region& here = from.region();
  if (stays_on_device(from, to)) [[unlikely]] {
    ++here.messages().sent;
    blocks_ = 0;
    launch(here, region, here.kernel().now());
    return;
  }
  count_transfer(from, to, &here == &region, bytes);
  needs_card_ = &from != to;
  if (&here == &region && from.has_plain_card() && to->has_plain_card() &&
      (from.blocks_from & to->blocks_to) == 0) {
    const LinkOptions& plain = line_within(here, from, *to);
    if (plain.is_faultless() && !connects_first() && !is_streamed_) {
      transmit_plainly(from, plain, bytes);
      return;
    }
  }
  Region::Line* const line = &here == &region ? nullptr : &here.line_to(region.id());
  const LinkOptions* good = line != nullptr ? &line->options : &line_within(here, from, *to);
  std::optional<LinkOptions> worse;
  if (&from != to && (from.card_is_faulty() || (line == nullptr && to->card_is_faulty())))
      [[unlikely]] {
    worse = worsened(*good, from, line == nullptr ? to : nullptr);
  }
  const LinkOptions& link = worse ? *worse : *good;
  RandomStream& random = from.network_random();
  ++here.messages().sent;
  // The state of a host in another region is not visible here.
  blocks_ = line != nullptr ? from.blocks_from : 0;
  const std::uint64_t blocks = line != nullptr ? line->blocks : from.blocks_from & to->blocks_to;
  const bool is_blocked = blocks != 0 && &from != to;  // a host on both sides still reaches itself
  if (is_blocked || (link.loss > 0 && random.chance(link.loss))) {
    get_lost_between(from, to, is_blocked);
    return;
  }
  const Time now = here.kernel().now();
  note_card(from, request_.trace, stage_ == Stage::kRequest);
  Time departure = from.depart(bytes, to);
  needs_card_ = needs_card_ &&
                (line != nullptr || from.machine() == nullptr || from.machine() != to->machine());
  flowed_ = std::max(flowed_, time_to_send(from, line == nullptr ? 0 : link.bandwidth_bps, bytes));
  if (UserLinks* const users = from.user_links()) {
    departure = users->send(request_.user, now, departure, bytes);
  }
  Duration latency = latency_on(link, from, to);
  if (line != nullptr) {
    note_queue(from, request_.trace, kByLine, line->transmitter.free_at() - departure);
    departure = line->transmitter.depart(departure, bytes, link.bandwidth_bps);
    latency = latency < line->latency_min ? line->latency_min : latency;
  }
  if (link.packet_loss > 0 ? !retransmit(from, to, link.packet_loss, departure, latency)
                           : connects_first() && !connect(here, latency)) {
    return;
  }
  if (link.reorder > 0 && random.chance(link.reorder)) {
    latency = add_saturating(latency, link.reorder_delay);
  }
  Time arrival = add_saturating(departure, latency);
  if (to != nullptr && to->user_links() != nullptr) {
    arrival = arrival_at_device(from, *to, request_.user, arrival, bytes);
  }
  note_transfer(here, arrival - latency - now);
  if (link.duplicate > 0 && stage_ == Stage::kRequest && random.chance(link.duplicate)) {
    duplicate(here, region, add_saturating(arrival, link.latency.sample_duration(random)));
  }
  launch(here, region, arrival);
}

void Packet::duplicate(Region& from, Region& to, Time arrival) {
  ++from.messages().sent;
  ++from.messages().duplicated;
  Packet* const twin = copy();
  twin->blocks_ = blocks_;
  twin->launch(from, to, arrival);
}

void Packet::launch(Region& from, Region& to, Time arrival) {
  if (from.tap() != nullptr && from.tap()->takes(*this, arrival)) [[unlikely]] {
    return;
  }
  if (&from == &to) {
    deliver(from, arrival);
    return;
  }

  from.outbox().push_back({arrival, from.kernel().take_order(), to.id(), this});
}

}  // namespace napkin
