docker swarm join --token <TOKEN> <MANAGER-IP>:2377
