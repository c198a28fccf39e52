name: bad
cluster: { managers: 1 }
controllers:
  - { name: rotate, on: manager-1, every: 60s, command: sh rotate.sh }
