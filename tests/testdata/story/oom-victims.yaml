# The score decides who is killed, also while the engine is down. A frozen host catches up when it resumes.
name: oom-victims
cluster: { managers: [ { name: m1, availability: drain } ], workers: [ { name: w1, memory: 1g } ], settings: { ties: by-id } }
images:
  large: { memory: 600M }
  small: { memory: 100M }
  leak: { memory: { grows: 10M/s } }
timeline:
  - at: 0s
    docker:
      - service create -d --name protected --oom-score-adj -1000 large
      - service create -d --name volunteer --oom-score-adj 900 --restart-condition none small
      - service create -d --name leak --restart-condition none leak
      - service create -d --name too-large --limit-memory 20M --restart-max-attempts 2 small
  - { at: 30s, fault: { freeze: w1, for: 5s } }
  - { at: 40s, fault: { kill: w1, containers: survive, for: 6s } }
until: 60s
expect:
  - { always: [ 1s, 60s ], service: protected, alive: 1 }
  - { always: [ 1s, 34s ], service: volunteer, alive: 1 }
  - { at: 36s, service: volunteer, alive: 0 }
  - { at: 44s, service: leak, alive: 0 }
