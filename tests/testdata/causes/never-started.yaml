name: never-started
about: The folder of a bind mount is missing from the start. A crash only replaces a task that would be rejected anyway.
cluster: { managers: [m1], workers: [{ name: w1, folders: [/srv] }] }
timeline:
  - { at: 0s, docker: "service create -d --name web -p 80:80 --constraint node.role==worker --mount type=bind,src=/data,dst=/data web" }
  - { at: 10s, traffic: { name: users, to: "web:80", through: [m1], rate: 2/s, for: 130s } }
  - { at: 20s, fault: { crash: w1, for: 20s } }
until: 140s
