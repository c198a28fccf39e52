docker service scale web=2
