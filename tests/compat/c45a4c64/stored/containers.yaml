name: containers
cluster: { managers: 1 }
timeline:
  - { at: 0s, docker: "run -d --name probe --label role=probe --health-cmd true nginx" }
expect:
  - { at: 40s, containers: role=probe, alive: 1 }
