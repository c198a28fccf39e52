# Updates under kept connections with slow requests. Only a program that finishes them and closes loses none.
name: on-stop
cluster: { managers: 1, workers: 2, settings: { ties: by-id } }
images:
  finishes: { on_stop: finish, server: { takes: 3s } }
  "finishes:old": { stop: 4s, server: { takes: 3s } }
  dies: { on_stop: die, stop: 4s, server: { takes: 3s } }
  ignores: { on_stop: ignore, server: { takes: 3s } }
timeline:
  - at: 0s
    docker:
      - service create --name finishes -p 81:80 --update-order start-first finishes
      - service create --name serves -p 82:80 --update-order start-first finishes:old
      - service create --name dies -p 83:80 --update-order start-first dies
      - service create --name ignores -p 84:80 --update-order start-first ignores
  - { at: 30s, traffic: { name: finishes, to: "finishes:81", through: [manager-1], rate: 2/s, keep_alive: true, for: 20s } }
  - { at: 30s, traffic: { name: serves, to: "serves:82", through: [manager-1], rate: 2/s, keep_alive: true, for: 20s } }
  - { at: 30s, traffic: { name: dies, to: "dies:83", through: [manager-1], rate: 2/s, keep_alive: true, for: 20s } }
  - { at: 30s, traffic: { name: ignores, to: "ignores:84", through: [manager-1], rate: 2/s, keep_alive: true, for: 20s } }
  - at: 32s
    docker:
      - service update -d --force finishes
      - service update -d --force serves
      - service update -d --force dies
      - service update -d --force ignores
until: 60s
expect:
  - { at: 60s, traffic: finishes, failed: 0, tasks: 2 }
  - { over: [36s, 40s], traffic: serves, reset: 6 }
  - { over: [32s, 36s], traffic: dies, reset: 6 }
  - { over: [42s, 46s], traffic: ignores, reset: 6 }
