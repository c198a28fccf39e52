name: playground
about: Three hosts with Docker, and no swarm yet.
cluster:
  start: empty
  managers: [manager1]
  workers: [worker1, worker2]
until: 84.703s
timeline:
  - at: 0s
    script: |
      docker swarm init > /dev/null
      TOKEN=$(docker swarm join-token -q worker)
      for host in worker{1..2}; do ssh $host docker swarm join --token $TOKEN manager1; done
      docker-machine create worker3
      ssh worker3 docker swarm join --token $TOKEN manager1
      docker service create --name web --publish 8080:80 --replicas $((1 + 2)) nginx
      i=0; while [ $i -lt 3 ]; do i=$((i + 1)); curl -s worker1:8080; done | sort | uniq -c
      ssh worker1 ufw enable
      ssh worker1 "ufw allow 4789/udp; ufw allow 7946; ufw allow 2377/tcp"
      cat > stack.yml <<'END'
      services:
        api: { image: "nginx:${TAG}" }
        clock: { image: alpine, command: [sh, -c, "while true; do echo tick; sleep 5; done"] }
      END
      TAG=1.27 docker stack deploy -c stack.yml shop && sleep 10
      echo example | docker secret create password -
      docker service update -d --secret-add password web
      traffic to: web:8080, through: manager1, for: 20s
      crash worker2
      sleep 25
      docker service logs shop_clock
      docker service ps web | grep -c Running
