name: victim-of-a-starting-program
about: When a starting program fills its host, its OOM score counts only the memory that it has got.
cluster:
  managers: [{ name: m1, availability: drain }]
  workers: [{ name: w1, memory: 1g }, { name: w2, memory: 1g }]
images:
  small: { memory: 300M }
  medium: { memory: 650M }
  large: { memory: 900M }
timeline:
  - at: 0s
    docker:
      - service create -d --name medium --constraint node.hostname==w1 --restart-condition none medium:1
      - service create -d --name small --constraint node.hostname==w2 --restart-condition none small:1
  - at: 20s
    docker:
      - service create -d --name beside-medium --constraint node.hostname==w1 --restart-condition none large:1
      - service create -d --name beside-small --constraint node.hostname==w2 --restart-condition none large:1
until: 50s
expect:
  - { at: 19s, service: medium, running: 1 }
  - { at: 40s, service: medium, running: 0, because: "The newcomer wants more than it, but has got only 374 MiB." }
  - { at: 40s, service: beside-medium, running: 1 }
  - { at: 40s, service: small, running: 1 }
  - { at: 40s, service: beside-small, running: 0, because: "With 724 MiB, the newcomer is already the largest." }
