name: tags-and-digests
about: While the registry is down, a task without a digest starts only where the image has its tag.
cluster:
  managers: [m1]
  settings: { image_store: classic }
  services:
    - spec: { Name: old, TaskTemplate: { ContainerSpec: { Image: "r.example/old:1" } } }
      tasks: [m1]
images:
  r.example/pinned: { cached: none }
  r.example/named: { cached: none }
  r.example/both: { cached: none }
  r.example/old: { cached: none }
timeline:
  - at: 0s
    docker:
      - service create -d --name pinned r.example/pinned:1
      - service create -d --name named --no-resolve-image r.example/named:1
      - service create -d --name both r.example/both:1
      - service create -d --name cached r.example/cached:1
  - { at: 10s, docker: service create -d --name tagger --no-resolve-image r.example/both:1 }
  - { at: 20s, fault: { registry: r.example, is: closed } }
  - { at: 21s, docker: service update -d --force pinned }
  - at: 30s
    docker:
      - service update -d --image r.example/pinned:1 pinned
      - service update -d --force named
      - service update -d --force old
      - service update -d --image r.example/both:1 both
      - service update -d --image r.example/cached:1 cached
until: 50s
expect:
  - { at: 29s, service: pinned, running: 1, because: "The node has the digest." }
  - { at: 50s, service: pinned, running: 0, update: paused, because: "It has no tag." }
  - { at: 50s, service: named, running: 1, update: completed }
  - { at: 50s, service: both, running: 1, update: completed, because: "Another service has pulled the tag." }
  - { at: 50s, service: cached, running: 1, update: completed }
  - { at: 50s, service: old, running: 1, update: completed }
