name: attempts-used
about: The second kill uses up the attempts of the restart policy.
cluster: { managers: [{ name: m1, availability: drain }], workers: [w1, w2, w3] }
timeline:
  - { at: 1s, docker: "service create -d --name web -p 80:80 --restart-max-attempts 1 web" }
  - { at: 30s, fault: { kill_task: web.1 } }
  - { at: 60s, fault: { kill_task: web.1 } }
until: 100s
