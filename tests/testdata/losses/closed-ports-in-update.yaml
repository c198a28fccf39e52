name: closed-ports-in-update
about: The firewall of the only worker closes the ports of overlay networks.
cluster: { managers: [m1], workers: [w1], settings: { ties: by-id } }
timeline:
  - { at: 0s, fault: { block: [w1, all], port: [7946, 4789] } }
  - at: 1s
    docker:
      - network create -d overlay net
      - service create -d --name proxy --network net --constraint node.role==manager nginx
      - service create -d --name app --network net app
  - { at: 30s, traffic: { name: users, from: proxy, to: "app:80", rate: 5/s, for: 40s } }
  - { at: 40s, docker: "service update -d --image app:2 app" }
until: 90s
