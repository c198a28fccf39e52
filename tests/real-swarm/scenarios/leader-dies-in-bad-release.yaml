# A new leader does not watch the tasks that its predecessor has started, so it completes an update that should roll back.
name: leader-dies-in-bad-release
cluster: { managers: [m1, m2, m3], workers: [w1, w2] }
images: { "app:2": { exit: { after: 40s, code: 1 } } }
timeline:
  - at: 0s
    docker: >-
      service create -d --name web --replicas 2 --constraint node.role==worker
      --update-order start-first --update-monitor 60s --update-failure-action rollback app:1
  - { at: 10s, docker: "service update -d --image app:2 web" }
  - { at: 90s, docker: "service update -d --image app:2 web" }
  - { at: 110s, fault: { crash: m1 } }
  - { at: 180s, id: image, docker: "service inspect --format {{.Spec.TaskTemplate.ContainerSpec.Image}} web" }
until: 185s
expect:
  - { at: 85s, service: web, update: rollback_completed, because: "The leader has seen the first task fail." }
  - { at: 109s, service: web, update: updating }
  - { always: [160s, 180s], service: web, update: completed }
  - { command: image, prints: "app:2" }
