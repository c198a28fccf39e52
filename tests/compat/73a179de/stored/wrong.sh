docker service scale web=9
