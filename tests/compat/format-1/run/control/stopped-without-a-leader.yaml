name: stopped-without-a-leader
about: The engine of a manager that is told to stop first asks who the other managers are. Without a leader that takes 5 s, and its containers go on.
cluster: { managers: 3 }
timeline:
  - { at: 0s, docker: "service create --detach --name web --mode global --publish published=80,target=80,mode=host nginx" }
  - { at: 10s, fault: { kill: manager-1 } }
  - { at: 11s, traffic: { name: users, to: "web:80", through: [ manager-2 ], rate: 10/s, for: 10s } }
  - { at: 12s, fault: { stop: manager-2 } }
until: 40s
expect:
  - { over: [ 11s, 17s ], traffic: users, failed: 0 }
  - { over: [ 18s, 21s ], traffic: users, ok: 0 }
