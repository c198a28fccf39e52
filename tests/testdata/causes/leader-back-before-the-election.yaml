name: leader-back-before-the-election
about: The leader is up again before the others elect the next.
cluster: {managers: [m1,m2,m3], workers: [w1,w2], settings: {ties: by-id}}
until: 200s
timeline:
  - {at: 0s, docker: "service create --name web --replicas 3 -p 8080:80 nginx"}
  - {at: 70s, fault: {crash: m1, for: 5s}}
