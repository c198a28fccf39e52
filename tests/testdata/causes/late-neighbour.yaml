name: late-neighbour
about: A service that is created later fills the memory of the hosts.
cluster: { managers: [{ name: m1, availability: drain }], workers: [w1, w2, w3], settings: { ties: by-id } }
images: { web: { memory: 5G }, hog: { memory: { start: 100M, grows: 200M/s, up_to: 4G } } }
timeline:
  - { at: 1s, docker: "service create -d --name web -p 80:80 web" }
  - { at: 20s, traffic: { name: users, to: "web:80", through: [m1], rate: 4/s, for: 110s } }
  - { at: 30s, docker: service create -d --name hog --mode global hog }
  - { at: 70s, fault: { crash: w3 } }
until: 110s
