name: split
about: A worker is cut off and keeps its task, comes back empty, and then no manager reaches another.
cluster: { managers: [m1, m2, m3], workers: [w1] }
timeline:
  - { at: 0s, docker: "node update --availability drain m1" }
  - { at: 0s, docker: "service create -d --name db --constraint node.role==worker --mount source=data,target=/data db" }
  - { at: 5s, docker: "service update -d --constraint-rm node.role==worker db" }
  - { at: 6s, docker: "service create -d --name big --reserve-memory 64g app" }
  - { at: 10s, docker: "service scale -d big=0" }
  - { at: 20s, fault: { cut: [w1, all], for: 30s } }
  - { at: 80s, fault: { cut: [m1, all] } }
  - { at: 80s, fault: { cut: [m2, m3] } }
until: 120s
