name: rejected-after-its-failure
about: A task fails while the write of the constraint enforcer waits for the lock of the store.
cluster: { managers: [{ name: m1, labels: { disk: ssd } }], settings: { persist: [400ms, 400ms] } }
timeline:
  - { at: 1s, docker: "service create -d --name db --constraint node.labels.disk==ssd db" }
  - { at: 20s, docker: "node update --label-rm disk m1" }
  - { at: 20100ms, fault: { kill_task: db.1 } }
until: 40s
expect:
  - { at: 40s, service: db, running: 0 }
