"""What is compared of a swarm, taken from a recording or from a run of the simulator.

It leaves out what a real swarm decides at random even when nothing depends on it: ids, which manager leads, and the
names of the nodes that run a task.
"""

from __future__ import annotations

import json
from collections import Counter
from pathlib import Path
from typing import NamedTuple

from processes import Failure, attempt
from recording import Recording, Store
from values import GAP_MAX

# A state has settled if it has not changed for so many seconds. That is longer than the default restart delay.
QUIET = 8

# Values by their subject, such as `{"replicas of web": "2/3"}`.
Summary = dict[str, object]


class Node(NamedTuple):
    host: str
    status: str
    availability: str
    manager: str


class Service(NamedTuple):
    name: str
    update: str
    replicas: str


class Task(NamedTuple):
    service: str
    node: str | None
    state: str
    desired: str


class Simulated(NamedTuple):
    summary: Summary
    # Of the commands so far, in order. None if a command has not ended.
    exit_codes: list[int | None]


def settled_state(recording: Recording, at: float) -> Summary | None:
    """None if the real swarm still changed, had no leader, or was not seen at that time."""
    samples = [sample for sample in recording["samples"] if sample["first"] <= at]
    if not samples:
        return None
    sample = samples[-1]
    is_quiet = min(at, sample["last"]) - sample["first"] >= QUIET
    if not is_quiet or at - sample["last"] > GAP_MAX or sample["state"]["leader"] is None:
        return None
    store = sample["state"]["store"]
    if is_under_way(store):
        return None
    return summarize(
        [Node(node["host"] or "", node["status"], node["availability"], node["manager"]) for node in store["nodes"]],
        [Service(service["name"], service["update"], service["replicas"]) for service in store["services"]],
        [Task(task["service"], task["node"], task["state"], task["desired"]) for task in store["tasks"]],
    )


def is_under_way(store: Store) -> bool:
    """True while a leader waits for a node to register, or an engine starts or stops a task. Both can take long."""
    if any(node["status"] == "unknown" for node in store["nodes"]):
        return True
    ready = {node["id"] for node in store["nodes"] if node["status"] == "ready"}
    for task in store["tasks"]:
        is_starting = task["state"] in ("assigned", "accepted", "preparing", "starting")
        is_stopping = task["state"] == "running" and task["desired"] in ("shutdown", "remove")
        if task["node"] in ready and (is_starting or is_stopping):
            return True
    return False


def simulate(program: str, scenario: Path, until: float, seed: int) -> Simulated:
    """The seed also decides ties, since a generated scenario has `ties: seeded`."""
    options = ["--until", f"{until}s", "--seed", str(seed), "--no-tie-check", "--format", "json"]
    result = attempt(program, "run", scenario, *options)
    if result.returncode != 0:
        raise Failure(f"the simulation of {scenario} with the seed {seed} fails: {result.stderr.strip()}")
    run = json.loads(result.stdout)
    nodes = []
    for node in run["nodes"]:
        # The second node of a host is called `w1#2`.
        host = node["name"].partition("#")[0]
        nodes.append(Node(host, node["state"].lower(), node["availability"].lower(), node["manager"] or "none"))
    services = [Service(each["name"], each["update"] or "none", each["replicas"]) for each in run["services"]]
    tasks = [
        Task(each["service"], each["node"], each["state"].lower(), each["desired"].lower()) for each in run["tasks"]
    ]
    exit_codes = [command["answer"]["exit"] if command["answer"] else None for command in run["commands"]]
    return Simulated(summarize(nodes, services, tasks), exit_codes)


def summarize(nodes: list[Node], services: list[Service], tasks: list[Task]) -> Summary:
    summary: Summary = {}
    for host in sorted({node.host for node in nodes}):
        summary[f"node {host}"] = sorted(describe(node) for node in nodes if node.host == host)
    wanted = [task for task in tasks if task.desired in ("running", "complete")]
    for service in services:
        own = [task for task in wanted if task.service == service.name]
        summary[f"update of {service.name}"] = service.update
        summary[f"replicas of {service.name}"] = service.replicas
        summary[f"pending tasks of {service.name}"] = sum(task.state == "pending" for task in own)
        summary[f"tasks per node of {service.name}"] = running_per_node(own)
    summary["tasks per node"] = running_per_node(wanted)
    return summary


def describe(node: Node) -> str:
    manager = "reachable" if node.manager == "leader" else node.manager
    return f"{node.status}, {node.availability}, manager: {manager}"


def running_per_node(tasks: list[Task]) -> list[int]:
    counts = Counter(task.node for task in tasks if task.state == "running")
    return sorted(counts.values(), reverse=True)
