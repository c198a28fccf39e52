# An update waits without a timeout for the exact tasks that it created. A replacement by the restart supervisor does
# not count. If such a task can no longer run, any small change of the service starts a new update.
# `swarm-sim why update-stalls web --at 300s` shows what the update is waiting for.
name: update-stalls
about: The node that pulls the first new image dies. The update stays "in progress" for hours, although all tasks are running.
seed: 8
cluster:
  managers: [ { name: m1, availability: drain } ]
  workers:
    - { name: w1 }
    - { name: w2, availability: drain }
    - { name: w3, availability: drain }
    - { name: w4, availability: drain }
  # This scenario is about a tie. A real update begins with any slot, so the crash stalls one update in four.
  settings: { ties: by-id }
images:
  "web:2": { pull: 60s, cached: [] }
timeline:
  - { at: 0s, docker: "service create --detach --name web web:1" } # the first replica goes to w1
  - { at: 5s, docker: [ "node update --availability active w2", "node update --availability active w3", "node update --availability active w4" ] }
  - { at: 10s, docker: "service scale --detach web=4" } # and one goes to each of the others
  - { at: 30s, docker: "service update --detach --image web:2 web" }
  - { at: 40s, fault: { crash: w1 } }
  - { at: 300s, docker: "service inspect --pretty web" }
  - { at: 310s, id: same, docker: "service update --detach web" }
  - { at: 330s, id: kick, docker: "service update --detach --label-add kick=1 web" }
until: 600s
expect:
  - { at: 29s, node: w1, running: 1 }
  - { at: 39s, task: web.1, node: w1, state: Preparing, because: "The node with the stopped task has the fewest tasks." }
  - { between: [ 49s, 56.7s ], node: w1, status: Down }
  - { by: 130s, service: web, running: 4, because: "A replacement for the lost task pulls the image elsewhere and runs." }
  - { always: [ 40s, 309s ], service: web, update: Updating, because: "The update waits for the first task, not for its replacement." }
  - { always: [ 130s, 330s ], service: web, running: 4 }
  - { always: [ 311s, 329s ], service: web, update: none, because: "An update without a change clears the status, but the updater keeps waiting." }
  - { at: 331s, service: web, update: Updating, running: 3, because: "A label is a change: a new updater finds the first slot done and continues with the next." }
  - { always: [ 331s, 600s ], service: web, running: { min: 3 } }
  - { at: 600s, service: web, running: 4, update: Completed }
  - { command: same, succeeds: true }
