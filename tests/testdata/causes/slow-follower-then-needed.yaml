name: slow-follower-then-needed
about: A slow follower does no harm until another is demoted.
cluster: {managers: [m1,m2,m3], workers: [w1,w2]}
until: 200s
timeline:
  - {at: 0s, docker: "service create --name web --replicas 3 -p 8080:80 nginx"}
  - {at: 20s, fault: {slow_disk: m2, by: 25s, for: 130s}}
  - {at: 30s, docker: "service scale web=4"}
  - {at: 50s, docker: "node demote m3"}
