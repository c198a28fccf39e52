# Cause: (1) m3 lost power. (2) The image name ngnix is misspelled.
# Repair: Switch m3 on, and run `docker service update -d --image nginx web`.
name: two-manager-lost-and-repository-missing
cluster: { managers: [m1, m2, m3], workers: [w1, w2], settings: { ties: by-id } }
images: { ngnix: { missing: true } }
timeline:
  - { at: 0s, docker: "service create -d --name web ngnix" }
  - { at: 30s, fault: { crash: m3 } }
until: 150s
