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
