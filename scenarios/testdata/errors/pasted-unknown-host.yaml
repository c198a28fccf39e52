name: pasted-unknown-host
cluster: { managers: [m1], workers: [ubuntu, ubuntu] }
timeline:
  - at: 0s
    docker: |
      root@node7:~# docker swarm leave --force
      root@ubuntu:~# docker swarm join --token worker-token m1:2377
      root@m1:~# echo x | docker secret create s -
      root@m1:~# docker swarm join --token "$(docker swarm join-token -q manager)" m1:2377
