name: hangs
about: Programs hang, and one of them is killed and replaced.
cluster: { managers: 1 }
images: { hang: { server: { hangs_after: 20s } } }
timeline:
  - { at: 0s, docker: "service create -d --name h --replicas 2 hang" }
  - { at: 30s, fault: { kill_task: h.2 } }
until: 40s
