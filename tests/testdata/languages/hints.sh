docker swarm init
docker service create -d --name web -p 8080:80 --log-opt a=b nginx
docker service update -d --max-concurrent 2 web
printf 'services:\n\tweb: 1\n' | docker stack deploy -c - s
printf 'services:\n  web:\n    image: nginx\n   ports: []\n' | docker stack deploy -c - s
printf 'services:\n  web:\n    image: nginx\n    user: a: b\n' | docker stack deploy -c - s
printf 'services:\n  web:\n    image: nginx\n    user: "a\n' | docker stack deploy -c - s
printf 'services:\n  web:\n    image: nginx\n    ports: [80, 81\n' | docker stack deploy -c - s
printf 'services:\n  web:\n    image: nginx\n    user: @a\n' | docker stack deploy -c - s
printf 'services:\n  web:\n    image: nginx\n    user: *u\n' | docker stack deploy -c - s
printf 'services:\n  web:\n    image: nginx\n{%% if a %%}\n' | docker stack deploy -c - s
printf 'services:\n  web:\n    image: nginx\n    ports: “80”\n' | docker stack deploy -c - s
printf 'web\n' | docker stack deploy -c - s
printf 'services:\n  web:\n    image: nginx\n    ports:\n' | docker stack deploy -c - s
printf 'services:\n  web:\n    image: nginx\n    user: 1\n' | docker stack deploy -c - s
printf 'services:\n  web:\n    image: nginx\n    deploy: { replicas: "2" }\n' | docker stack deploy -c - s
printf 'services:\n  web:\n    image: nginx\n    tty: "maybe"\n' | docker stack deploy -c - s
printf 'services:\n  web:\n    image: nginx\n    ports: { a: b }\n' | docker stack deploy -c - s
printf 'services:\n  web:\n    image: nginx\n    prots: []\n' | docker stack deploy -c - s
printf 'version: "3.0"\nservices:\n  web:\n    image: nginx\n    init: true\n' | docker stack deploy -c - s
printf 'services:\n  web:\n    image: nginx\n    profiles: [a]\n' | docker stack deploy -c - s
printf 'services:\n  web:\n    image: nginx\n    colour: red\n' | docker stack deploy -c - s
printf 'services:\n  web:\n    image: nginx\n    stop_grace_period: 5\n' | docker stack deploy -c - s
printf 'version: "2"\nservices:\n  web:\n    image: nginx\n\n' | docker stack deploy -c - s
printf 'services:\n  web:\n    image: nginx\n    user: ${A:?}\n' | docker stack deploy -c - s
printf 'services:\n  web: { build: . }\n' | docker stack deploy -c - s
printf 'services:\n  web:\n    image: nginx\n    networks: [back]\n' | docker stack deploy -c - s
printf 'services:\n  web:\n    image: nginx\n    deploy: { mode: global, replicas: 2 }\n' | docker stack deploy -c - s
printf 'services:\n  web:\n    image: nginx\n    deploy: { mode: all }\n' | docker stack deploy -c - s
printf 'services:\n  web:\n    image: nginx\n    deploy: { replicas: 2000000 }\n' | docker stack deploy -c - s
printf 'services:\n  web:\n    image: nginx\n    image: redis\n' | docker stack deploy -c - s
printf 'services:\n  web:\n    image: nginx\n    replicas: 2\n' | docker stack deploy -c - s
printf 'web: { image: nginx }\n' | docker stack deploy -c - s
printf 'services:\n  앱: { image: nginx }\n' | docker stack deploy -c - s
printf 'services:\n  web:\n    image: nginx\n    ports: [ 80: 80 ]\n' | docker stack deploy -c - s
printf 'services:\n  web:\n    image: nginx\n    user: "a\n' > compose.yml; docker compose up -d
printf 'services:\n  web:\n    image: nginx\n    user: ${A:?}\n' > compose.yml; docker compose up -d
printf 'services:\n  web:\n    image: nginx\n    scale: three\n' > compose.yml; docker compose up -d
printf 'services:\n  web:\n    image:nginx\n' > compose.yml; docker compose up -d
printf 'services:\n  web:\n    image: nginx\n    ports:\n      - 8080: 80\n' > compose.yml; docker compose up -d
printf 'include: [db.yml]\nservices:\n  web:\n    image: nginx\n' | docker stack deploy -c - s
docker network create -d brige back
printf 'services:\n  web: { image: nginx, ports: [{ target: 80, publish: 8080 }] }\n' > compose.yml; docker compose up -d
printf 'services:\n  web: { image: nginx, volumes: [{ type: bind, target: /d }] }\n' > compose.yml; docker compose up -d
printf 'services:\n  web: { image: nginx, volumes: [{ type: volum, target: /d }] }\n' > compose.yml; docker compose up -d
printf 'services:\n  web: { image: nginx, volumes: ["dta:/d"] }\nvolumes: { data: }\n' > compose.yml; docker compose up -d
printf 'services:\n  web: { image: nginx, networks: [back] }\n' > compose.yml; docker compose up -d
printf 'services:\n  web:\n    image: nginx\n    ports: !reset []\n' > compose.yml; docker compose up -d
printf 'services:\n  web: { image: nginx, volumes: ["e:/d"] }\nvolumes: { e: { external: true } }\n' > compose.yml; docker compose up -d
printf 'services:\n  web: { image: nginx, volumes: [/a, "./b:/d", "./c:/d:readonly", { type: tmpfs, target: /t }] }\n' > compose.yml; docker compose up -d; docker compose down -v
printf 'services:\n  web: { image: nginx, volumes: ["data:/d"] }\nvolumes: [data]\n' > compose.yml; docker compose up -d
printf 'services:\n  web: { image: nginx, ports: 8080 }\n' > compose.yml; docker compose up -d
printf 'services:\n  web: { image: nginx, network_mode: host, networks: [default] }\n' > compose.yml; docker compose up -d
printf 'services:\n  web: { image: nginx, volumes: ["html/site:/d"] }\n' > compose.yml; docker compose up -d
docker run -d --mount type=bind,source=data,target=/d nginx
docker run -d -v data:/d:readonly nginx
docker run -d -v data:/d:ro,rw nginx
docker run -d -v x/y:/d nginx
docker run -d -v data:/ nginx
docker run -d -v aa:/d -v bb:/d nginx
docker run -d -p '[::1]:80:80' nginx
printf 'services:\n  web: { image: nginx, deploy: { resources: { limits: { memory: 512 } } } }\n' | docker stack deploy -c - s
if true; echo a; fi
service stop docker
traffic to: wbe:8080
traffic to: web:8080, rate: 99999999/s
docker service ls --format '{{upper .Name | split}}'
crash wroker1
crash database
fault explode: worker1
fault block: [worker1, all]
fault slow: [worker1, all]
fault loss: [worker1, all]
fault loss: [worker1, all], rate: much
fault crash: worker1, for: long
traffic to: http://web
traffic to: web:8080, users: 3
traffic to: web:8080, rate: fast
kubernetes toleration: 1500ms
kubernetes why wbe
sleep 100000
seq 1 5000 | while read n; do true; done
docker-machine create default
