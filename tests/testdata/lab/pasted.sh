$ sudo apt-get install -y docker-ce
$ curl -fsSL https://get.docker.com | sh
root@alpha:~# docker swarm init —advertise-addr 10.1.1.1 | grep -c SWMTKN
[root@alpha ~]# docker swarm join-token -q manager > /dev/null
SWMTKN-1-00000000000000000000000000000000000000000000000000-1111111111111111111111111
[root@alpha ~]# docker swarm join-token -q worker > /dev/null
SWMTKN-1-00000000000000000000000000000000000000000000000000-2222222222222222222222222
me@beta:~$ docker swarm join \
> --token SWMTKN-1-00000000000000000000000000000000000000000000000000-1111111111111111111111111 \
> 10.1.1.1:2377
This node joined a swarm as a manager.
me@worker1:~$ docker swarm join --token SWMTKN-1-00000000000000000000000000000000000000000000000000-2222222222222222222222222 10.7.7.7:2377
me@alpha:~$ OLD=$(docker swarm join-token -q worker); docker swarm join-token -q --rotate worker > /dev/null
me@worker2:~$ docker swarm join --token $OLD alpha
me@alpha:~$ docker node ls --format “{{.Hostname}} {{.ManagerStatus}}”
ID   HOSTNAME
