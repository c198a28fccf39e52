name: followers-with-full-disks
about: The leader loses its quorum when the first write stops both followers.
cluster: { managers: [m1, m2, m3], workers: [w1] }
timeline:
  - { at: 30s, fault: { disk_full: [m2, m3], for: 40s } }
  - { at: 35s, docker: "service create -d --name web nginx" }
  - { at: 150s, fault: { crash: m2 } }
  - { at: 200s, fault: { disk_full: m1 } }
  - { at: 205s, docker: "service create -d --name late nginx", on: m3 }
until: 260s
