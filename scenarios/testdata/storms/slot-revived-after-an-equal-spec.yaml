name: slot-revived-after-an-equal-spec
about: A rollback to an equal spec replaces a dead slot with another. The earlier updater goes on, and revives the slot.
cluster: { managers: 1 }
timeline:
  - { at: 1s, docker: "service create -d --name web --replicas 3 --restart-condition none --update-order start-first --update-delay 40s app:1" }
  - { at: 5s, fault: { kill_task: web.2 } }
  - { at: 8s, docker: "service scale -d web=2" }
  - { at: 10s, docker: "service update -d --image app:2 web" }
  - { at: 12s, docker: "service update -d --image app:2 web" }
  - { at: 13s, docker: "service update -d --image app:2 web" }
  - { at: 15s, fault: { kill_task: web.3 } }
  - { at: 20s, docker: "service rollback -d web" }
until: 70s
