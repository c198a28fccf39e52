name: command-beside-a-crash
about: A command that was in progress when its manager lost power is not the cause of later events.
cluster: { managers: 3 }
timeline:
  - { at: 30s, docker: "node ls" }
  - { at: 30s, fault: { crash: manager-1 } }
until: 60s
