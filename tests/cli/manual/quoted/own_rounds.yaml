# A design is judged in the `rounds` of its question, and by its `budget`. This one would lose the round `away`.
# rounds: day budget
napkin: 1
answers: own_rounds.question.yaml
edition: 2
name: Show 0 if the store fails
entry: web
components:
  web:
    kind: service
    on:
      vote: [{call: totals.add}]
      count: [{call: totals.read, as: n, otherwise: [{return: ok, value: 0}]}, {return: ok, value: n}]
  totals: {kind: counters}
