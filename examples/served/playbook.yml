# Sets up a swarm and a service with the collection community.docker. A second run changes nothing.
- hosts: localhost
  gather_facts: false
  tasks:
    - name: Settings of the swarm
      community.docker.docker_swarm:
        labels: { stage: test }
        keep_old_snapshots: 2
        task_history_retention_limit: 3
    - name: A node for data
      community.docker.docker_node: { hostname: worker-1, labels: { disk: ssd } }
    - name: A network
      community.docker.docker_network:
        name: back
        driver: overlay
        ipam_config: [ { subnet: 10.20.0.0/24, iprange: 10.20.0.0/25 } ]
    - name: A secret
      community.docker.docker_secret: { name: password, data: example, labels: { team: shop } }
    - name: A config
      community.docker.docker_config: { name: site, data: "server {}" }
    - name: A service
      community.docker.docker_swarm_service:
        name: web
        image: nginx:1.29
        replicas: 2
        networks: [ back ]
        secrets: [ { secret_name: password } ]
        configs: [ { config_name: site, filename: /etc/nginx/conf.d/site.conf } ]
        mounts: [ { type: tmpfs, target: /tmp, tmpfs_size: 16M } ]
        cap_add: [ net_admin ]
        placement: { constraints: [ node.labels.disk == ssd ] }
        publish: [ { published_port: 8080, target_port: 80 } ]
