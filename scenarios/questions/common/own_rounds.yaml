# The base of a question whose rounds have another order than those of rounds.yaml.
napkin: 1
extends: rounds.yaml
rounds: null
