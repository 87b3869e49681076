# yaml-language-server: $schema=../napkin.schema.json
# An order is confirmed on four channels. What happens to the others if one provider cannot be reached?
#
#   shops -> notifier -> events     is this event new?
#                     -> limits     at most ten notifications a day for each user
#                     -> no_mail    has the user opted out of e-mails?
#                     -> ios, android, sms, mail        one queue for each channel
#                           -> senders -> templates     the text of the channel, kept in memory
#                                      -> the provider of this channel -> the screen of the user
#                                      -> tracking      which channels have accepted the event?
#
# Estimate: 100 events a second, and 0.1 s for each message: 10 workers are busy on each channel. The
# queue of a channel grows by 1,000 messages in ten seconds without its provider.
#
#   2 s to 7 s     the network to the notifier loses 5% of the messages, and shops send events again
#   9 s            user 5, who gets an event each two seconds, opts out of e-mails
#   10 s to 20 s   nobody can reach the SMS provider
#   20 s to 30 s   the network to Apple loses 2% of the messages
#
# If the reply of a provider is lost, the queue sends the message again, although it was shown. Apple's
# network loses 100/s x 10 s x 2% = 20 replies.
#
# Source: rule of thumb.
napkin: 1
name: Notifications
about: One of four providers cannot be reached. The other channels do not notice it.

params:
  provider: {wait: {p50: 80ms, p99: 300ms}}
  retry: {retries: 10, cap: 500ms}

regions: {home: {}, town: {}, abroad: {}}
links: [{between: [town, home], latency: 5ms}, {between: [home, abroad], latency: 20ms}]

components:
  shops:                                            # 3,000 events for different users
    kind: clients
    region: town
    arrivals: {constant: 100/s}
    key: {uniform: {low: 100, high: 1G}}
    calls: notifier.notify
    timeout: 200ms
    retry: "{retry}"
  club: {kind: clients, arrivals: {every: 2s}, key: 5, calls: notifier.notify}
  spammer: {kind: clients, arrivals: {constant: 5/s}, key: 7, calls: notifier.notify}
  reader: {kind: clients, arrivals: {every: 9s}, key: 5, requests: [{call: no_mail.add, as: opt_out}]}

  notifier:
    kind: service
    replicas: 2
    on:
      notify:                                       # the key is the user, the value the number of the event
        - {call: events.add, key: value, as: is_new}
        - branch: [{when: is_new == 0, steps: [{return: ok}]}, {steps: []}]
        - {call: limits.take, on: {rate_limited: [{return: ok}]}}
        - parallel:
            - {call: ios.publish}
            - {call: android.publish}
            - {call: sms.publish}
            - {call: no_mail.contains, not_found: [{call: mail.publish}]}
  events: {kind: members}
  limits: {kind: limits, limit: 10, per: 24h}
  no_mail: {kind: members}

  ios: {kind: queue, consumers: [{call: senders.ios, workers: 100, in_order: false, timeout: 2s}]}
  android: {kind: queue, consumers: [{call: senders.android, workers: 100, in_order: false, timeout: 2s}]}
  sms: {kind: queue, consumers: [{call: senders.sms, workers: 100, in_order: false, timeout: 2s, attempts: 20}]}
  mail: {kind: queue, consumers: [{call: senders.mail, workers: 100, in_order: false, timeout: 2s}]}
  senders:
    kind: service
    replicas: 2
    holds: {texts: {kind: cache, warm: empty, lease: 1s, behind: {call: templates.read}}}
    on:
      ios: [{call: texts.get, key: 0}, {work: 200us}, {call: apple.send}, {call: tracking.add, key: value, value: 0}]
      android: [{call: texts.get, key: 1}, {work: 200us}, {call: google.send}, {call: tracking.add, key: value, value: 1}]
      sms: [{call: texts.get, key: 2}, {work: 200us}, {call: telecom.send}, {call: tracking.add, key: value, value: 2}]
      mail: [{call: texts.get, key: 3}, {work: 2ms}, {call: mailer.send}, {call: tracking.add, key: value, value: 3}]
  templates: {kind: sql, rows: 4}
  tracking: {kind: lists}

  apple: {kind: service, region: abroad, on: {send: ["{provider}", {call: iphones.add, key: value}]}}
  google: {kind: service, on: {send: ["{provider}"]}}
  telecom: {kind: service, on: {send: ["{provider}"]}}
  mailer:
    kind: service
    on:
      send:
        - "{provider}"
        - {call: mailboxes.add, key: value}
        - branch:
            - {when: key == 5, steps: [{call: mails_to_5.add}]}
            - {when: key == 7, steps: [{call: mails_to_7.add}]}
            - {steps: []}
  iphones: {kind: journal, region: abroad, belongs_to: users}
  mailboxes: {kind: journal, belongs_to: users}
  mails_to_5: {kind: counters, belongs_to: test}
  mails_to_7: {kind: counters, belongs_to: test}

run: {seed: 1, duration: 36s}

timeline:
  - {at: 2s, degrade: [town, home], loss: 5%, for: 5s}
  - {at: 10s, isolate: telecom, for: 10s}
  - {at: 20s, degrade: [home, abroad], loss: 2%, for: 10s}
  - {at: 30.005s, set: shops.rate_factor, to: 0}

expect:
  - error_rate(notify) == 0%
  - added(mails_to_5) == 4                          # until the opt-out
  - added(mails_to_7) == 10                         # of the 180 events of the spammer
  - bookings(mailboxes) == 3014
  - items(tracking) == 12074                        # at least once: 3,014 e-mails, and 3,020 on each other channel
  - completed(templates.read) == 8                  # once for each channel and server
  - completed(apple.send) >= 3020                   # each push notification reaches its provider
  - completed(google.send) >= 3020

claims:
  - {says: a failed provider does not affect the other channels, from: "rule of thumb; the limit is ours",
     measure: lag(mail), is: at_most, value: 2s}
  - {says: messages wait until their provider is back, from: the design, measure: lag(sms), is: at_least, value: 10s}
  - {says: an event whose id is known is dropped, from: rule of thumb,
     measure: booked_twice(mailboxes), value: 0, within: 0%}
  - {says: a message whose reply is lost is shown twice, from: the design,
     measure: booked_twice(iphones), is: at_least, value: 1}

fails_without:
  de-duplication: ['components.notifier.on.notify[1]={wait: 0s}']
  the limit for each user: ['components.notifier.on.notify[2]={wait: 0s}']
  the opt-out: ['components.notifier.on.notify[3].parallel[3]={call: mail.publish}']
  retries: ['components.sms.consumers[0].attempts=1']
  templates in memory: [components.senders.holds.texts.ttl=10ms]

questions:
  - ask: What if the queue gives up after two attempts?
    answer: Then it loses messages while the provider is away.
    runs:
      - set: ['components.sms.consumers[0].attempts=2', 'expect=[dead(sms) == 0]']
        shows: {dead(sms): 352}
  - ask: What if the notifier calls the SMS provider itself, without a queue?
    answer: >-
      A thousand SMS are lost. The shop tries again, and the notifier drops the event,
      because it knows the id. So it may store an id only when all channels have the message.
    runs:
      - set:
          - 'components.notifier.on.notify[3].parallel[2]={call: senders.sms}'
          - expect=[completed(telecom.send) == 3020]
          - claims=[]
        shows: {completed(telecom.send): 2015}
  - ask: Why does the notifier check the id of an event?
    answer: A shop that gets no answer sends the event again. Without the check, these users get two e-mails.
    runs:
      - set: ['components.notifier.on.notify[1]={wait: 0s}']
        shows: {booked_twice(mailboxes): 27}
