name: loop
cluster: { managers: [ m1 ] }
images: { api: { exit: { code: 1, after: 2s } }, ghost: { missing: true } }
timeline:
  - { at: 0s, docker: "service create --detach --name api --replicas 2 api" }
  - { at: 1s, docker: "service create --detach --name a ghost" }
  - { at: 2s, docker: "service create --detach --name web nginx" }
  - { at: 20s, docker: "service update --detach --restart-condition any web" }
until: 120s
