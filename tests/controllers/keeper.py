"""Keeps two standalone containers running on hosts without a swarm.

The bug: it replaces the containers of a host that does not answer, and never removes those that come back.
"""

import os
import sys

import docker

clients, containers = [], []
for host in ["node1", "node2"]:
    try:
        client = docker.DockerClient(f"unix://{os.environ['SWARM_SIM_SOCKETS']}/{host}.sock")
        containers += client.containers.list(filters={"label": "app=web"}, sparse=True)
        clients.append(client)
    except (docker.errors.DockerException, OSError):
        print(f"{host} does not answer")
for _ in range(2 - len(containers)):
    clients[0].containers.run("nginx", detach=True, labels={"app": "web"})
if sys.argv[1] == "repaired":
    for container in containers[2:]:
        container.remove(force=True)
