napkin: 1
answers: ids
entry: web
components:
  web:
    kind: service
    replicas: 3
    cores: 8
    on: {new_id: [{set: {r: {uniform: {low: 0, high: 2047}}, s: {uniform: {low: 0, high: 2047}}}}, {return: ok, value: now / 1ms * 4194304 + r * 2048 + s}]}
