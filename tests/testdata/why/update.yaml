name: update
about: A node crashes during an update, and a later update has a broken image.
seed: 3
cluster: { managers: 3, workers: 3, settings: { ties: by-id } }
images:
  bad: { exit: { code: 1, after: 2s } }
timeline:
  - { at: 0s, docker: "service create --name web --replicas 4 --update-delay 10s --constraint node.role==worker nginx:1" }
  - { at: 20s, id: up, docker: "service update --image nginx:2 web" }
  - { at: 32s, fault: { crash: worker-2 } }
  - { at: 100s, id: bad, docker: "service update --image bad web" }
  - { at: 200s, id: typo, docker: "service update --image bad wbe" }
until: 240s
