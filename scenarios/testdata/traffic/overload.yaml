name: overload
about: A program that handles two requests at a time and queues one is overloaded. It is slow at first, and only listens one second after RUNNING.
cluster: { managers: [n1], workers: [n2], settings: { ties: by-id } }
images:
  small: { server: { takes: 100ms, at_once: 2, queue: 1, listens_after: 1s } }
  warm: { server: { takes: 10ms, slow_start: { times: 10, for: 5s } } }
timeline:
  - { at: 0s, docker: "service create --name small --publish 8080:80 small" }
  - { at: 0s, docker: "service create --name warm --publish 9090:80 warm" }
  - { at: 1s, traffic: { name: early, to: "small:8080", through: n1, rate: 10/s, for: 0.5s } }
  - { at: 1s, traffic: { name: warming, to: "warm:9090", through: n1, rate: 10/s, for: 10s } }
  - { at: 10s, traffic: { name: many, to: "small:8080", through: n1, rate: 40/s, for: 10s, timeout: 1s } }
expect:
  - { at: 5s, traffic: early, refused: 5 }
  - { at: 25s, traffic: many, ok: { min: 195, max: 205 }, timeout: { min: 195, max: 205 } }
  - { at: 25s, traffic: warming, failed: 0, p50: 11.5ms, max: { min: 60ms, max: 100ms } }
