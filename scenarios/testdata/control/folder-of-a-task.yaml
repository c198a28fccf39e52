# The source of a mount can be a template, so each task may need a folder of its own.
name: folder-of-a-task
seed: 1
cluster:
  managers: [ { name: m1, folders: [ /data/db-1 ] } ]
timeline:
  - { at: 0s, docker: "service create --detach --name db --replicas 2 --mount type=bind,src=/data/{{.Service.Name}}-{{.Task.Slot}},dst=/data shop/db" }
until: 20s
expect:
  - { at: 20s, task: db.1, state: running }
  - { at: 20s, task: db.2, error: "bind source path does not exist: /data/db-2" }
