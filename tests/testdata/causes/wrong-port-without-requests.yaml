# No requests show it, but the published port leads nowhere.
name: wrong-port-without-requests
cluster: { managers: [m1], workers: [w1] }
images: {web: {server: {ports: [80]}}}
timeline:
  - { at: 0s, docker: service create -d --name web -p 80:8080 web:1 }
until: 100s
