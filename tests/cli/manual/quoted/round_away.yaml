# The round `away`: "Under `edition_2`, `rounds: {away: {...}}` changes its keys".
# rounds: day away budget
napkin: 1
answers: round_away.question.yaml
edition: 2
name: Fail if the store fails
entry: web
components:
  web:
    kind: service
    on:
      vote: [{call: totals.add}]
      count: [{call: totals.read, as: n}, {return: ok, value: n}]
  totals: {kind: counters}
