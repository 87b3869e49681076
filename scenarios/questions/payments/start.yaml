# yaml-language-server: $schema=../../napkin.schema.json
napkin: 1
answers: payments
name: One server

entry: shop                                         # the component that receives the requests
components:
  shop:
    kind: service
    cores: 1
    holds: {balances: {kind: counters}}             # in the memory of the server, by seller
    on:
      pay:
        - {call: bank.charge, key: value, on: {conflict: [{return: conflict}]}}
        - {call: balances.add}
      balance: [{call: balances.read, as: paid}, {return: ok, value: paid}]
