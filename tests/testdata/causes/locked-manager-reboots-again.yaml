# The second reboot of a locked manager changes nothing.
name: locked-manager-reboots-again
cluster: {managers: 3, workers: [w1, w2], settings: {ties: by-id}}
images: {}
until: 150s
timeline:
  - {at: "0s", docker: "service create --name web --replicas 2 nginx"}
  - {at: "5s", docker: "swarm update --autolock"}
  - {at: "30s", fault: {crash: ["manager-2", "manager-3"], for: "1s"}}
  - {at: "36s", fault: {crash: "manager-2", for: "1s"}}
  - {at: "100s", docker: "swarm unlock", on: "manager-2"}
