# yaml-language-server: $schema=../../napkin.schema.json
napkin: 1
answers: chat
name: One server

entry: chat                                         # the component that receives the requests
components:
  chat:
    kind: service
    cores: 1
    holds: {messages: {kind: lists}}                # in the memory of the server, by group
    on:
      send:
        - {call: messages.add}
        - {call: groups.followers, as: members}
        - {for_each_of: members, steps: [{publish: phones.deliver, user: item}]}
      history: [{call: messages.newest, first: 10, as: page}, {return: ok, value: page}]
