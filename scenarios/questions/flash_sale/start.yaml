# yaml-language-server: $schema=../../napkin.schema.json
napkin: 1
answers: flash_sale
name: One server

entry: shop                                         # the component that receives the requests
components:
  shop:
    kind: service
    cores: 1
    holds:                                          # in the memory of the server
      stock: {kind: counters, start: 1000}
      orders: {kind: cache}
    on:
      buy:
        - {call: stock.take, key: 0, on: {conflict: [{return: conflict}]}}
        - {call: orders.put}
      look_up:
        - {call: orders.get, as: address, not_found: [{return: not_found}]}
        - {return: ok, value: address}
