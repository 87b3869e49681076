# yaml-language-server: $schema=../../napkin.schema.json
napkin: 1
answers: feed
name: One server

entry: web                                          # the component that receives the requests
components:
  web:
    kind: service
    cores: 1
    holds: {posts: {kind: lists}}                   # in the memory of the server, by author
    on:
      post: [{call: posts.add}]
      read:
        - {call: graph.following, as: followed}
        - {call: posts.newest, keys: followed, first: 10, as: page}
        - {return: ok, value: page}
