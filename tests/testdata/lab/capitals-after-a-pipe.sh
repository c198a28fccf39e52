# Tokens

```
$ docker swarm init | grep -c SWMTKN
```
