# The rounds of rounds.yaml, followed by the round `years`.
napkin: 1
extends: rounds.yaml

rounds:
  years:
    title: After all years
    about: >-
      All timers have ended, many random ids are taken, and old data is read. The disks must hold the data of all years.
    years: true
    params: {audit: 1}
    expect: "{right}"
    hints: ["In this round, each wait and each ttl ends within a second. The data must outlive them.",
            "A random id is as likely to be taken as after all years."]
