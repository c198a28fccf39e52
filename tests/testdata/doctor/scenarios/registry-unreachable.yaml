# Cause: The registry does not answer and no node has the image of api.
# Repair: Bring the registry back.
name: registry-unreachable
cluster: { managers: [m1], workers: [w1, w2], settings: { ties: by-id } }
images: { registry.example/api: { pull: 5s } }
timeline:
  - { at: 0s, fault: { registry: registry.example } }
  - { at: 1s, docker: "service create -d --name api registry.example/api:1" }
until: 150s
