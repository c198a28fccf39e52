# Updates are not queued. The last one wins, and the progress of the previous one is lost: slots that it had started
# count as done, and its failures are forgotten.
name: update-on-top-of-update
about: Changes during an update. A scale makes two slots stop at once although the parallelism is 1, and a newer image replaces tasks that are not running yet.
seed: 7
cluster:
  managers: [ { name: master, cpus: 2, memory: 2g, ip: 192.168.56.10 } ]
  workers:
    - { name: worker1, cpus: 2, memory: 2g, ip: 192.168.56.11 }
    - { name: worker2, cpus: 2, memory: 2g, ip: 192.168.56.12 }
images:
  web: { stop: 8s }
timeline:
  - { at: 0s, docker: "service create --name web --replicas 3 --publish 8080:80 web:1" }
  - { at: 30s, docker: "service update --detach --image web:2 web" }
  - { at: 31s, docker: "service scale --detach web=4" }
  - { at: 100s, docker: "service update --detach --image web:3 web" }
  - { at: 101s, docker: "service update --detach --image web:4 web" }
until: 200s
expect:
  - { at: 30.9s, service: web, running: 2, update: Updating, because: "One slot is stopping." }
  - { always: [ 33s, 38s ], service: web, running: 2, because: "The scale restarted the update, so now two of four slots are stopping." }
  - { at: 99s, service: web, running: 4, update: Completed }
  - { at: 102s, service: web, running: { min: 2, max: 3 }, update: Updating, because: "The next update begins at once. A tie decides whether it takes the same slot, whose new task then never runs, or stops a second one." }
  - { at: 200s, service: web, running: 4, update: Completed }
