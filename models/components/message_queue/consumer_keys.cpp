#include "models/components/message_queue/message_queue.h"

namespace napkin::components {

namespace {

void declare_workers(Declaration<ConsumerKeys>& keys) {
  keys.count("workers", &ConsumerKeys::workers)
      .scales_as(Scaling::kAmount)
      .at_least(1)
      .at_most(100000)
      .optional()
      .help(
          "instead of workers_each: messages in progress at once on all replicas together, "
          "whatever their number; with group: on each replica")
      .setting()
      .more("busy", "the consumer gets more messages at once")
      .less("timeouts", "a backlog drains more slowly")
      .lumps(Lumping::kSteady);
  keys.count("workers_each", &ConsumerKeys::workers_each)
      .at_least(1)
      .at_most(100000)
      .otherwise("1")
      .unless("workers")
      .help(
          "messages in progress at once on each replica of a service, so that their number follows "
          "its size; any other consumer counts as one replica")
      .setting()
      .more("busy", "the consumer gets more messages at once")
      .less("timeouts", "a backlog drains more slowly")
      .lumps(Lumping::kSteady);
  keys.check([](const ConsumerKeys& options, const KeyPlaces& places) {
    if (options.workers_each && places.given("workers")) {
      places.error("workers", "the workers are given twice", "remove workers or workers_each");
    }
  });
}

void declare_limits_of_broker(Declaration<ConsumerKeys>& keys) {
  keys.count("pending_max", &ConsumerKeys::pending_max)
      .scales_as(Scaling::kAmount)
      .at_least(1)
      .help(
          "deliveries that may wait for their acknowledgement, whatever the number of workers; "
          "default: no limit")
      .setting()
      .more("busy", "more messages are repeated after a fault")
      .lumps(Lumping::kSteady);
  keys.duration("silent_for", &ConsumerKeys::silent_for)
      .at_least("1s")
      .help(
          "the messages of workers that pull return when their instance has been silent for this "
          "long, as with heartbeats; default: after timeout")
      .setting()
      .less("fault", "a slow server may count as dead")
      .usual("100ms", "1h");
  keys.check([](const ConsumerKeys& options, const KeyPlaces& places) {
    for (const char* const key : {"pending_max", "silent_for"}) {
      if (options.group && places.given(key)) {
        places.error(key, "the members of a group read their partitions themselves", "remove it");
      }
    }
  });
}

void declare_redelivery(Declaration<ConsumerKeys>& keys) {
  keys.count("attempts", &ConsumerKeys::attempts)
      .at_least(1)
      .at_most(1000000)
      .otherwise("5")
      .help("maximum deliveries of a message; after that it is a dead letter")
      .setting()
      .more("failures", "a bad message is repeated more often")
      .less("failures", "more messages become dead letters")
      .weakens()
      .lumps(Lumping::kSteady);
  keys.key("dead_letters", &ConsumerKeys::dead_letters, values::call_reference())
      .help("the queue that then gets it, such as failed.publish; default: the message is lost");
  keys.key("retry_delay", &ConsumerKeys::retry_delay, duration_or("timeout"))
      .role(KeyRole::kRedelivery)
      .otherwise("1s")
      .help(
          "pause before a failed message is delivered again; timeout: it returns when the timeout "
          "of its delivery ends, as with a visibility timeout")
      .setting()
      .less("failures", "a failing consumer gets more attempts")
      .more("failures", "a failed message waits longer")
      .usual("", "1h")
      .lumps(Lumping::kTimer);
}

void declare_fetching(Declaration<ConsumerKeys>& keys) {
  keys.object("group", &ConsumerKeys::group)
      .help(
          "each instance of the called component reads partitions of its own; default: any "
          "instance with a free worker takes the next message");
  keys.count("batch", &ConsumerKeys::batch)
      .at_least(1)
      .at_most(10000)
      .help(
          "messages of a partition that a worker fetches at once; timeout runs from the fetch for "
          "all of them, as a visibility timeout does; needs in_order: false; default: no batches")
      .setting()
      .less()
      .lumps(Lumping::kSteady);
  keys.count("prefetch", &ConsumerKeys::prefetch)
      .at_least(1)
      .at_most(65535)
      .otherwise("1")
      .help(
          "messages that a worker has before it acknowledges one; they wait at its instance, even "
          "if others are idle; needs in_order: false")
      .acts_with("in_order", {"false"})
      .setting()
      .more("busy", "messages wait behind a slow worker")
      .less("fault", "workers wait for a round trip after each message")
      .lumps(Lumping::kSteady);
  keys.check([](const ConsumerKeys& options, const KeyPlaces& places) {
    if (options.prefetch > 1 && (options.group || options.batch)) {
      places.error("prefetch",
                   "these workers fetch batches",
                   options.group ? "write fetch_bytes in group" : "remove prefetch or batch");
    }
  });
}

}  // namespace

void declare(Declaration<ConsumerKeys>& keys) {
  keys.about("A consumer group; each group gets every message of the queue");
  keys.key("call", &ConsumerKeys::call, values::call_reference())
      .required()
      .help(
          "operation to call with each message, such as worker.handle; its reply acknowledges the "
          "message");
  declare_workers(keys);
  keys.boolean("in_order", &ConsumerKeys::in_order)
      .otherwise("true")
      .help("process the messages of a partition one by one; false: in any order")
      .setting()
      .to("false", "busy", "messages lose their order")
      .weakens();
  declare_redelivery(keys);
  keys.bytes("bytes", &ConsumerKeys::bytes)
      .at_most("4095MiB")
      .help("size of a delivered message; default: that of the published one")
      .given()
      .lumps(Lumping::kSteady);
  declare_limits_of_broker(keys);
  declare_fetching(keys);
  declare_timeout(keys, &ConsumerKeys::timeout);
  keys.include(&ConsumerKeys::policy);
  keys.included("timeout")
      .setting()
      .more("", "the messages of a dead worker return later")
      .less("fault", "a slow job runs twice")
      .usual("10ms", "");
  keys.check([](const ConsumerKeys& options, const KeyPlaces& places) {
    options.policy.refuse_cancelling(places);
    if (options.group && !options.in_order) {
      places.error("in_order",
                   "the members of a group read each partition in order",
                   "remove in_order or group");
    }
    if (options.batch && options.group) {
      places.error("batch", "a group has its own batches", "write max_poll_records in group");
    } else if (options.batch && options.in_order) {
      places.error(
          "batch", "the expired messages of a batch return in any order", "write in_order: false");
    }
    if (options.group && !options.policy.is_plain()) {
      places.error("group",
                   "a member hands messages to its own instance, without a policy of calls",
                   "write attempts and retry_delay instead");
    }
  });
}

}  // namespace napkin::components
