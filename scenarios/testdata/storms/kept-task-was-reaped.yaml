name: kept-task-was-reaped
about: An update keeps a task that the reaper has deleted since, and stops the only other task of its slot.
cluster: { managers: 1, settings: { history: 0 } }
images: { "app:2": { health: { after: 1m }, exit: { code: 1, after: 5s } } }
timeline:
  - { at: 1s, docker: "service create -d --name web --replicas 2 --update-order start-first --update-parallelism 0 app:1" }
  - { at: 10s, docker: "service update -d --image app:2 web" }
  - { at: 12s, docker: "service update -d --update-parallelism 1 --update-delay 20s web" }
  - { at: 13s, fault: { disk_full: manager-1, log: spared, for: 10s } }
until: 60s
