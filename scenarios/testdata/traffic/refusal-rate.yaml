# The only replica stops. One address gets six refusals at once and then one per second; its other requests hang.
name: refusal-rate
cluster: { managers: [m1], workers: [w1], settings: { ties: by-id } }
timeline:
  - at: 0s
    docker:
      - network create -d overlay back
      - service create --name client --network back client
      - service create --name web --network back -p 80:80 web
  - { at: 10s, traffic: { name: internet, to: "web:80", through: [m1], rate: 20/s, for: 5s } }
  - { at: 10s, traffic: { name: proxy, to: "web:80", through: [m1], rate: 20/s, for: 5s, addresses: 1 } }
  - { at: 10s, traffic: { name: two-proxies, to: "web:80", through: [m1], rate: 20/s, for: 5s, addresses: 2 } }
  - { at: 10s, traffic: { name: inside, to: "web:80", from: client, rate: 20/s, for: 5s } }
  - { at: 10s, docker: "service scale -d web=0" }
until: 30s
expect:
  - { over: [10s, 15s], traffic: internet, black_hole: 0 }
  - { over: [10s, 13s], traffic: proxy, refused: { min: 6, max: 9 }, black_hole: { min: 20 } }
  - { over: [10s, 13s], traffic: two-proxies, refused: { min: 12, max: 18 } }
  - { over: [10s, 13s], traffic: inside, refused: { min: 6, max: 9 }, black_hole: { min: 20 } }
