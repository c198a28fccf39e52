name: tolerated
about: New tasks fail at once, and each update treats that in its own way.
cluster: { managers: 1 }
images: { bad: { exit: { code: 1, after: 1s } } }
timeline:
  - at: 0s
    docker:
      - service create -d --name pauses good
      - service create -d --name continues --update-failure-action continue good
      - service create -d --name tolerates --update-failure-action rollback --update-max-failure-ratio 1 good
      - service create -d --name removed good
      - service rm removed
  - at: 10s
    docker:
      - service update -d --image bad pauses
      - service update -d --image bad continues
      - service update -d --image bad tolerates
  - { at: 12s, id: late, docker: "service scale -d removed=2" }
until: 25s
