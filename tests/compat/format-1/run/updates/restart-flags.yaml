# --restart-*, --stop-grace-period and --force.
name: restart-flags
cluster: { managers: [ { name: m1, availability: drain } ], workers: 2 }
images:
  stubborn: { ignores_stop: true }
  fails: { exit: { code: 1, after: 1s } }
  ends: { exit: { code: 0, after: 1s } }
timeline:
  - { at: 0s, docker: "service create --detach --name never --restart-condition none fails" }
  - { at: 0s, docker: "service create --detach --name ended --restart-condition on-failure ends" }
  - { at: 0s, docker: "service create --detach --name quick --restart-delay 0 fails" }
  - { at: 0s, docker: "service create --detach --name twice --restart-delay 1s --restart-max-attempts 2 fails" }
  - { at: 0s, docker: "service create --detach --name forgets --restart-delay 1s --restart-max-attempts 2 --restart-window 3s fails" }
  - { at: 0s, docker: "service create --detach --name patient --stop-grace-period 20s stubborn" }
  - { at: 0s, docker: "service create --detach --name short --stop-grace-period 1s stubborn" }
  - { at: 60s, docker: [ "service update --detach --force patient", "service update --detach --force short" ] }
until: 100s
expect:
  - { at: 50s, service: never, tasks: 1, running: 0 }
  - { at: 50s, service: ended, tasks: 1, running: 0 }
  - { at: 4.5s, service: quick, tasks: { min: 3 } }
  - { at: 50s, service: twice, tasks: 3, running: 0 }
  - { sometimes: [ 40s, 50s ], service: forgets, running: 1 }
  - { at: 75s, service: patient, running: 0 }
  - { by: 83s, service: patient, running: 1 }
  - { by: 64s, service: short, running: 1 }
