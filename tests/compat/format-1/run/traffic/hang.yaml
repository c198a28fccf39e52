name: hang
about: A program that hangs keeps what it works on, and everything that comes, until the clients give up or its process ends.
cluster: { managers: [n1] }
images: { web: { server: { takes: 500ms, hangs_after: 19300ms } } }
timeline:
  - { at: 0s, docker: "service create --name web --publish 8080:80 web" }
  - { at: 18s, traffic: { name: users, to: "web:8080", through: n1, rate: 4/s, timeout: 3s, for: 6s } }
  - { at: 25s, fault: { kill_task: web.1 } }
expect:
  - { over: [18s, 19s], traffic: users, ok: 4 }
  - { over: [20s, 22s], traffic: users, timeout: 8, because: "Nobody looks whether it answers." }
  - { over: [23s, 24s], traffic: users, reset: 4, because: "The process ended before the clients gave up." }
