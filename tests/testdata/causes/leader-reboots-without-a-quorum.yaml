# The quorum is gone before the leader reboots.
name: leader-reboots-without-a-quorum
cluster: {managers: 3, workers: [w1, w2], settings: {ties: by-id}}
images: {}
until: 150s
timeline:
  - {at: "0s", docker: "service create --name web --replicas 2 nginx"}
  - {at: "30s", fault: {crash: ["manager-2", "manager-3"], for: "60s"}}
  - {at: "34s", fault: {crash: "manager-1", for: "1s"}}
