name: playground
about: Three hosts with Docker, and no swarm yet. A tutorial can rename or replace them.
cluster:
  start: empty
  managers: [manager1]
  workers: [worker1, worker2]
images:
  postgres: { data: { commands: [postgres], requires: [POSTGRES_PASSWORD, POSTGRES_HOST_AUTH_METHOD] } }
  mysql: { data: { commands: [mysqld], requires: [MYSQL_ROOT_PASSWORD, MYSQL_ALLOW_EMPTY_PASSWORD, MYSQL_RANDOM_ROOT_PASSWORD] } }
  mariadb:
    data:
      commands: [mariadbd, mysqld]
      requires: [MARIADB_ROOT_PASSWORD, MARIADB_ROOT_PASSWORD_HASH, MARIADB_ALLOW_EMPTY_ROOT_PASSWORD, MARIADB_RANDOM_ROOT_PASSWORD,
        MYSQL_ROOT_PASSWORD, MYSQL_ALLOW_EMPTY_PASSWORD, MYSQL_RANDOM_ROOT_PASSWORD]
until: 95.436s
timeline:
  - at: 0s
    script: |
      docker swarm init > /dev/null
      TOKEN=$(docker swarm join-token -q worker)
      for host in worker1 worker2; do ssh $host docker swarm join --token $TOKEN manager1; done
      docker network create -d overlay --attachable back
      docker network create local
      docker service create -q --name registry -p 5000:5000 registry:2
      echo 'FROM nginx' > Dockerfile
      docker build -t 127.0.0.1:5000/site:1 .
      docker push 127.0.0.1:5000/site:1
      docker service create -q --name web --network back -p 8080:80 --replicas 2 127.0.0.1:5000/site:1
      docker run -d --name box --network back alpine sleep 1000
      docker network connect local box
      docker exec box nslookup tasks.web
      docker exec box ping -c 1 web
      ssh worker1 docker run -d --name cache --restart always -v data:/data -p 6379:6379 redis
      echo 'services: { app: { image: nginx, ports: ["8081:80"] } }' > compose.yml
      docker compose up -d
      curl -s localhost:8081 | sed -n 1p
      docker service inspect web | jq '.[0].Spec.Name'
      crash worker1
      sleep 20
      restart worker1
      sleep 10
      ssh worker1 docker ps | awk '{ print $2 }'
      docker rm -f box
