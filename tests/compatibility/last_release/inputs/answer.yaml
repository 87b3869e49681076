# yaml-language-server: $schema=./napkin.schema.json
# Likes
#
# Count the likes of 20 posts.
#
# Your design serves these operations:
#   like              Adds one to the post that the key names. It needs 2ms of
#                     CPU.
#
# It may use these kinds (napkin help KIND). The question sets their speed:
#   service
#   balancer          cost 50us
#   cache             get 50us, put 50us
#   queue             publish 200us, deliver 100us, disk flash
#   sql               read 1ms, write 2ms, apply 500us, disk flash
#   key_value         read 500us, write 1ms, disk flash, rows 0, values true
#   codes, columns, counters, idempotency_keys, journal, ledger, limits,
#   lists, members, snowflake, sorted_sets, tickets
#                     work 500us, disk flash
#
# List prices for a month. A server has 4 cores unless you write cores:
#   a core            About $30 with 4 GiB of memory, $39 with 8 GiB. Machines
#                     have 1, 2, 4, 8 or a multiple of 16 cores.
#   like: PRODUCT     The price of the managed product, which is higher.
#
# The rounds:
#   day               An ordinary day
#   crash             A server dies
#   budget            The machines cost at most $200 a month.
napkin: 1
answers: question.yaml
edition: 2
name: "answer"

entry: web
components:
  web:
    kind: service
    cores: 1
    on:
      like: [{return: ok}]
