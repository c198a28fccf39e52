# Overlay networks get their subnets from 10.0.0.0/8, whatever the hosts use. With --set pool=10.20.0.0/16, which stands for
# `docker swarm init --default-addr-pool`, the office gets its answers.
name: subnet-overlaps-hosts
about: The hosts and the office are in 10.0.0.0/24, like the ingress network. Clients in the office time out, and all others are answered.
params: { pool: 10.0.0.0/8 }
cluster:
  managers: [ { name: m1, ip: 10.0.0.20 } ]
  workers: [ { name: w1, ip: 10.0.0.21 } ]
  settings: { default_addr_pool: "${pool}" }
timeline:
  - { at: 0s, docker: "service create --name web --replicas 2 --publish 8080:80 nginx" }
  - { at: 10s, traffic: { name: office, to: "web:8080", through: all, client_ip: 10.0.0.50, rate: 2/s, for: 10s } }
  - { at: 10s, traffic: { name: internet, to: "web:8080", through: all, client_ip: 203.0.113.7, rate: 2/s, for: 10s } }
until: 40s
expect:
  - { at: 40s, traffic: office, ok: 0, black_hole: 20, because: "The nodes send the answers into the ingress network." }
  - { at: 40s, traffic: internet, ok: 20 }
