name: prompts-of-several-hosts
about: Each pasted command runs on the host of its prompt, after the one before it. `on` takes precedence.
cluster: { start: empty, managers: 1, workers: 2 }
timeline:
  - at: 0s
    id: session
    docker: |
      [manager1]$ docker swarm init
      Swarm initialized: current node is now a manager.
      root@worker-1:~# docker swarm join --token worker-token manager-1:2377
      This node joined a swarm as a worker.
      [worker2] (local) root@192.168.0.13 ~
      $ docker swarm join --token worker-token manager-1:2377
      me@laptop:~$ docker service create -d --name agent --mode global nginx
  - { at: 20s, on: worker-2, docker: "root@ubuntu:~# docker swarm leave --force" }
until: 60s
expect:
  - { command: session, succeeds: true }
  - { at: 19s, service: agent, running: 3 }
  - { at: 60s, node: worker-1, status: Ready }
  - { at: 60s, node: worker-2, status: Down }
