# yaml-language-server: $schema=../napkin.schema.json
napkin: 1
name: Every request updates the same row
about: The frame of the measured systems whose limit is the lock of a row. A write holds the lock until its log is flushed.

extends: postgres.yaml
cases: hot_row.csv

params: {reads: 0%}

components:
  driver:
    on: {query: [{wait: "{link}"}, {call: rows.write, key: 1}, {wait: "{link}"}]}
