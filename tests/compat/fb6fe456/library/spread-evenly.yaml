name: spread-evenly
about: The next replica goes to the node with the fewest tasks of its service. If there is a tie, the total number of tasks decides.
seed: 5
cluster:
  managers: [ { name: n1 } ]
  workers: [ { name: n2 }, { name: n3 }, { name: n4 }, { name: n5 } ]
timeline:
  - { at: 0s, docker: "service create --name s1 --replicas 18 nginx" }
  - { at: 20s, docker: "service create --name s2 --replicas 2 nginx" }
  - { at: 40s, docker: "service scale s1=21" }
  - { at: 60s, docker: "service scale s2=3" }
until: 80s
expect:
  - { by: 2s, service: s1, running: 18 }
  - { at: 19s, node: n1, running: { min: 3, max: 4 }, because: "18 tasks on five nodes: three nodes get 4, two get 3." }
  - { at: 19s, node: n2, running: { min: 3, max: 4 } }
  - { at: 19s, node: n3, running: { min: 3, max: 4 } }
  - { at: 19s, node: n4, running: { min: 3, max: 4 } }
  - { at: 19s, node: n5, running: { min: 3, max: 4 } }
  - { at: 39s, node: n1, running: 4, because: "s2 goes to the nodes with only three tasks of s1, because the total breaks the tie." }
  - { at: 39s, node: n2, running: 4 }
  - { at: 39s, node: n3, running: 4 }
  - { at: 39s, node: n4, running: 4 }
  - { at: 39s, node: n5, running: 4 }
  - { at: 59s, node: n1, running: { min: 4, max: 5 } }
  - { at: 80s, service: s1, running: 21 }
  - { at: 80s, service: s2, running: 3 }
  - { at: 80s, node: n5, running: { min: 4, max: 5 }, because: "24 tasks on five nodes: the third task of s2 avoids the fullest nodes." }
