# --generic-resource, --generic-resource-add, --generic-resource-rm.
name: generic
cluster:
  managers: [ { name: m1, availability: drain } ]
  workers: [ { name: w1, generic: { gpu: 3, fpga: [ f1 ] } }, { name: w2 } ]
timeline:
  - { at: 0s, docker: "service create --detach --name a --replicas 2 --generic-resource gpu=2 nginx" }
  - { at: 10s, docker: "service update --detach --generic-resource-add gpu=1 a" }
  - { at: 40s, docker: "service update --detach --generic-resource-rm gpu --generic-resource-add fpga=1 a" }
  - { at: 80s, id: unknown, docker: "service update --generic-resource-rm tpu a" }
until: 90s
expect:
  - { at: 9s, service: a, running: 1, pending: 1 }
  - { at: 39s, service: a, running: 2 }
  - { at: 39s, node: w1, running: 2 }
  - { at: 79s, service: a, running: 1, pending: 1, update: updating, because: "There is one FPGA." }
  - { command: unknown, fails: "could not find generic-resource `tpu` to remove it" }
