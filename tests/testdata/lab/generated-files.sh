Start a container:

```
docker run -d --name c ubuntu sleep infinity
docker exec -it c bash
```

Look at its resolver:

```
cat /etc/resolv.conf
```

```
nameserver 9.9.9.9
```

A secret is not in a volume:

```
exit
docker run -d --name a -v data:/var/lib/app nginx
docker exec a cat /run/secrets/x
docker exec a cat /var/lib/app/x
docker run -d --name b -v data:/code/data -v ./no.json:/code/no.json nginx
docker exec b ls /code
docker exec b cat /code/data /code/no.json
```

A script that reads a file, and the labels of Compose:

```
docker swarm init
docker service create -d --name reader alpine sh -c "cat /data/f || echo none"
printf 'services:\n  web: { image: nginx, volumes: ["d:/d"] }\nvolumes: { d: }\n' > compose.yml
docker compose up -d
docker volume inspect -f '{{json .Labels}}' root_d
```
