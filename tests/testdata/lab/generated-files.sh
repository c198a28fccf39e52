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
