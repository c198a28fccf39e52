"""Prints the dump of a cluster with 50 services on 20 nodes in three zones, for the time of an audit.

python3 benches/goals/audit.py > cluster.json && time swarm-sim audit cluster.json --jobs 2
"""

import json
from collections.abc import Sequence
from typing import Any

NODES = [f"manager-{n}" for n in range(1, 4)] + [f"worker-{n}" for n in range(1, 18)]
objects: list[dict[str, Any]] = []
placed = 0


def network(name: str) -> None:
    objects.append({"Id": name, "Name": name, "Scope": "swarm", "Driver": "overlay"})


def service(
    name: str,
    image: str,
    networks: list[str],
    hosts: int | list[str] = 1,
    labels: dict[str, str] | None = None,
    ports: Sequence[int] = (),
    constraints: Sequence[str] = (),
    **container: Any,
) -> None:
    """`hosts` is the number of replicas, or the node of each."""
    global placed
    if isinstance(hosts, int):
        hosts = [NODES[3 + (placed + n) % 17] for n in range(hosts)]
        placed += len(hosts)
    task = {
        "ContainerSpec": {"Image": image, **container},
        "Networks": [{"Target": target, "Aliases": [name.split("_")[1]]} for target in networks],
        "Placement": {"Constraints": list(constraints)},
    }
    spec: dict[str, Any] = {"Name": name, "TaskTemplate": task, "Mode": {"Replicated": {"Replicas": len(hosts)}}}
    spec["Labels"] = {"com.docker.stack.namespace": name.split("_")[0], **(labels or {})}
    spec["EndpointSpec"] = {"Ports": [{"Protocol": "tcp", "TargetPort": p, "PublishedPort": p} for p in ports]}
    objects.append({"ID": name, "Spec": spec})
    for slot, host in enumerate(hosts, 1):
        state = {"DesiredState": "running", "Status": {"State": "running"}}
        objects.append({"ServiceID": name, "NodeID": host, "Slot": slot, "Spec": task, **state})


def route(name: str) -> dict[str, str]:
    return {
        "traefik.enable": "true",
        "traefik.swarm.network": "edge",
        f"traefik.http.routers.{name}.rule": f"Host(`{name}.example`)",
        f"traefik.http.services.{name}.loadbalancer.server.port": "8000",
    }


for index, name in enumerate(NODES):
    spec = {"Role": name.split("-")[0], "Availability": "active", "Labels": {"zone": "abc"[index % 3]}}
    objects.append({"ID": name, "Spec": spec, "Description": {"Hostname": name}, "Status": {"State": "ready"}})
network("edge")
socket = {"Type": "bind", "Source": "/var/run/docker.sock", "Target": "/var/run/docker.sock"}
flags = ["--providers.swarm", "--providers.swarm.exposedByDefault=false", "--entrypoints.web.address=:80"]
service(
    "edge_proxy",
    "traefik:v3.4",
    ["edge"],
    ["manager-1"],
    None,
    [80],
    ["node.hostname==manager-1"],
    Args=flags,
    Mounts=[socket],
)
service("edge_status", "edge/status:1.0", ["edge"], 2, ports=[8080])
for number in range(1, 13):
    app = f"app{number}"
    network(app)
    data = [{"Type": "volume", "Source": f"{app}_data", "Target": "/var/lib/postgresql/data"}]
    host = NODES[3 + number]
    pin = [f"node.hostname=={host}"] if number % 2 else []
    service(f"{app}_db", "postgres:16", [app], [host], constraints=pin, Mounts=data)
    service(f"{app}_api", f"{app}/api:1.0", [app, "edge"], 1 + number % 2, route(f"{app}-api"), Env=["DB_HOST=db"])
    service(f"{app}_web", f"{app}/web:1.0", [app, "edge"], 1 + number % 3, route(app), Env=["API_URL=http://api:8000"])
    service(f"{app}_worker", f"{app}/api:1.0", [app], Env=["DB_HOST=db"])
print(json.dumps(objects))
