# yaml-language-server: $schema=../../napkin.schema.json
napkin: 1
answers: cloud_drive
name: One server

entry: web                                          # the component that receives the requests
components:
  web:
    kind: service
    cores: 1
    holds: {versions: {kind: lists}}                # in the memory of the server, by file
    on:
      save:                                         # the whole file, whatever others have saved meanwhile
        - {call: splitter.split, as: blocks}
        - {for_each_of: blocks, steps: [{call: storage.put, key: item, retry: {retries: 3}}]}
        - {call: versions.add}
      open:
        - {call: versions.newest, first: 1, as: page}
        - {for_each_of: page, steps: [{return: ok, value: item}]}
        - {return: not_found}
      history: [{call: versions.newest, first: 10, as: page}, {return: ok, value: page}]
      changes: [{return: not_found}]
