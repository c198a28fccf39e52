name: faults
cluster: { managers: 1, workers: 2 }
timeline:
  - { at: 0s, docker: "service create -d --name web shop/web:1" }
  - { at: 5s, fault: { kill_task: web.4 } }
  - { at: 5s, fault: { thaw: worker-1 } }
  - { at: 5s, fault: { heal: [worker-1, all] } }
  - { at: 5s, fault: { free_disk: worker-1 } }
  - { at: 5s, fault: { slow_disk: worker-1, by: 1s } }
  - { at: 5s, fault: { registry: docker.io, for: 2s } }
  - { at: 5s, fault: { registry: quay.io, is: well } }
  - { at: 6s, fault: { push: shop/web } }
  - { at: 6s, fault: { push: "shop/web:1" } }
  - { at: 7s, docker: "service update -d --force wbe" }
  - { at: 10s, fault: { crash: manager-1 } }
  - { at: 10s, fault: { crash: manager-1 } }
  - { at: 15s, fault: { crash: leader } }
