# A cluster as it was when its dump was made. Write under `timeline` what is to happen to it.
name: imported
about: "3 nodes, 3 services, 4 running tasks"
cluster:
  managers: [{ name: manager-1, cpus: 4, memory: 8192m }]
  workers: [{ name: worker-1, cpus: 4, memory: 8192m }, { name: worker-2, cpus: 4, memory: 8192m }]
  settings: { ties: seeded, heartbeat: 5000000000ns, history: 5 }
  networks:
    - Name: shop_default
      Labels: { com.docker.stack.namespace: shop }
      IPAM: { Driver: default, Config: [{ Subnet: 10.0.1.0/24 }] }
  ingress: { Name: ingress, IPAM: { Driver: default, Config: [{ Subnet: 10.9.0.0/24 }] } }
  secrets: [shop_key]
  configs: [shop_site]
  services:
    - spec:
        Name: shop_db
        Labels: { com.docker.stack.image: postgres:17, com.docker.stack.namespace: shop }
        TaskTemplate:
          ContainerSpec:
            Image: "postgres:17@sha256:038ef58cad2e8d362289bc95b81dd757c599677a974ff8f4e4942e83a23f4315"
            Labels: { com.docker.stack.namespace: shop }
            Env: ["POSTGRES_PASSWORD=(digest-fccb575acc8899b4-3a52af5cf3a3a2ff891edd3655b71c68)"]
            Mounts:
              - Type: volume
                Source: shop_data
                Target: /var/lib/postgresql/data
                VolumeOptions: { Labels: { com.docker.stack.namespace: shop } }
          Networks: [{ Target: shop_default, Aliases: [db] }]
        Mode: { Replicated: { Replicas: 1 } }
        EndpointSpec: { Mode: vip }
      tasks: [worker-2]
    - spec:
        Name: shop_proxy
        Labels: { com.docker.stack.image: traefik:v3.7, com.docker.stack.namespace: shop }
        TaskTemplate:
          ContainerSpec:
            Image: "traefik:v3.7@sha256:e38e02662eb10ef40288c96f39a0591521839078448fa336407e57814f7eed57"
            Labels: { com.docker.stack.namespace: shop }
            Args: [
              "--providers.swarm=true", "--providers.swarm.exposedbydefault=false",
              "--entrypoints.web.address=:80",
            ]
            Mounts:
              - { Type: bind, Source: /var/run/docker.sock, Target: /var/run/docker.sock, ReadOnly: true }
          Placement: { Constraints: ["node.role == manager"] }
          Networks: [{ Target: shop_default, Aliases: [proxy] }]
        Mode: { Replicated: { Replicas: 1 } }
        EndpointSpec:
          Mode: vip
          Ports: [{ Protocol: tcp, TargetPort: 80, PublishedPort: 80, PublishMode: ingress }]
      tasks: [manager-1]
    - spec:
        Name: shop_web
        Labels:
          com.docker.stack.image: example/web:1
          com.docker.stack.namespace: shop
          owner: "(digest-fccb575acc8899b4-e7a1d4ba5425832ad89dd49835a8ffdb)"
          traefik.enable: "true"
          traefik.http.routers.web.rule: "Host(`shop.example`)"
          traefik.http.services.web.loadbalancer.server.port: 8000
        TaskTemplate:
          ContainerSpec:
            Image: "example/web:1@sha256:14edef67dc80ac95f5f3285ed191627452e37d79f25f40d733e8b670e76ff6b6"
            Labels: { com.docker.stack.namespace: shop }
            Args: [
              "(digest-fccb575acc8899b4-e1e60010fbd2f854df9f7c886078155f)", "--token",
              "(digest-fccb575acc8899b4-c70f6c35d3534e2cfc85c896df2bf619)",
            ]
            Env: [
              "DATABASE=tcp://db:5432,(digest-fccb575acc8899b4-7f117847b2ba91f334a8fce6e0df7ae6)",
              "MODE=(digest-fccb575acc8899b4-86dc48c47da8978652385367de0f61c0)",
            ]
            Healthcheck:
              Test: [CMD, "(digest-fccb575acc8899b4-4d764d4b4a724191d8cf36d9429bd0f6)", "--quick"]
              Interval: 2000000000
            Secrets: [{ File: { Name: key, UID: 0, GID: 0, Mode: 292 }, SecretName: shop_key }]
            Configs: [{ File: { Name: site, UID: 0, GID: 0, Mode: 292 }, ConfigName: shop_site }]
          Resources: { Limits: { MemoryBytes: 268435456 } }
          Networks: [{ Target: shop_default, Aliases: [web] }]
        Mode: { Replicated: { Replicas: 2 } }
        EndpointSpec: { Mode: vip }
      tasks: [worker-1, worker-2]
# Nodes without a task of these images have to pull them first.
images:
  example/web: { pull: 1.9s }
timeline: []
# To see how available it is, uncomment these lines, remove any `for` from its traffic, and run it with `--until 365d`:
# failures:
#   - {fault: {crash: all}, between: {exponential: 30d}, repair: 1h}
