name: killed-after-its-move
about: A fault that names a slot hits its running task, not the one that was lost with a host and is still listed as Running.
cluster:
  managers: [ { name: m1, availability: drain } ]
  workers: [ w1, w2 ]
  settings: { ties: by-id }
timeline:
  - { at: 0s, docker: "service create --detach --name web nginx" }
  - { at: 5s, fault: { crash: w1 } }
  - { at: 40s, fault: { kill_task: web.1 } }
until: 50s
expect:
  - { at: 4s, task: web.1, node: w1 }
  - { at: 39s, task: web.1, node: w2, state: Running }
  - { at: 41s, service: web, running: 0 }
