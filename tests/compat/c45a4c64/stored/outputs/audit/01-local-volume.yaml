# Written by swarm-sim audit. The cluster is assumed, without values that may be secret.
# The next audit replaces this file: rename it before you edit it. It expects the harm.
name: local-volume
about: "If the node of web_web fails, it starts without its data."
timeline:
  - at: 6s
    traffic:
      name: users-1
      to: web_web:8080
      through: [manager-1]
      rate: 2/s
      timeout: 3s
      connect_timeout: 3s
      for: 34s
  - { at: 6s, fault: { crash: [worker-1] } }
until: 44s
expect:
  - { sometimes: [6s, 40s], service: web_web, data: lost }
cluster:
  managers: [{ name: manager-1, cpus: 4, memory: 8192m }]
  workers: [{ name: worker-1, cpus: 4, memory: 8192m }]
  networks: [{ Name: web_default, Labels: { com.docker.stack.namespace: web } }]
  services:
    - spec:
        Name: web_web
        Labels: { com.docker.stack.image: example/web:1, com.docker.stack.namespace: web }
        TaskTemplate:
          ContainerSpec:
            Image: example/web:1
            Labels: { com.docker.stack.namespace: web }
            Mounts:
              - Type: volume
                Source: web_uploads
                Target: /uploads
                VolumeOptions: { Labels: { com.docker.stack.namespace: web } }
          Networks: [{ Target: web_default, Aliases: [web] }]
        Mode: { Replicated: {} }
        EndpointSpec:
          Ports: [{ Protocol: tcp, TargetPort: 80, PublishedPort: 8080, PublishMode: ingress }]
      tasks: [worker-1]
  settings: { health_checks: by-command }
images:
  example/web:1: { cached: [worker-1] }
