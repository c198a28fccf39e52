"""Watches a real swarm through the APIs of its engines, and keeps each state that it sees."""

from __future__ import annotations

import threading
import time
from contextlib import suppress
from datetime import datetime

from engine import Json
from machine import Machine
from processes import Failure
from recording import DataReport, Node, Sample, Service, State, Store, Task

# Seconds between two looks at the leader: in a hurry, while things happen, and at rest.
HURRIED, BUSY, CALM = 0.02, 0.2, 1.0
# Seconds between two looks at a host that is unlikely to lead soon.
ASIDE = 3
# For so many seconds after a step or a change, more changes are likely.
BUSY_FOR = 6
ID_LENGTH = 12


class Sampler:
    def __init__(self, watches_containers: bool) -> None:
        self.lock = threading.RLock()
        self.began = time.monotonic()
        self.samples: list[Sample] = []
        alive: dict[str, list[str]] | None = {} if watches_containers else None
        self.state = State(leader=None, store=Store(nodes=[], services=[], tasks=[]), alive=alive, data=[])
        # The hosts that believe that they lead, in the order in which they began to.
        self.leaders: list[str] = []
        self.host_names: dict[str, str] = {}
        self.busy_until = 0.0
        self.hurried_until = 0.0

    def start(self, machines: list[Machine]) -> None:
        self.host_names = {machine.setup["hostname"]: machine.setup["name"] for machine in machines}
        for machine in machines:
            self.look_at(machine)
            threading.Thread(target=self.watch_swarm, args=(machine,), daemon=True).start()
            if self.state["alive"] is not None:
                threading.Thread(target=self.watch_containers, args=(machine,), daemon=True).start()

    def begin(self) -> None:
        """Makes this moment the time zero."""
        with self.lock:
            self.began = time.monotonic()
            self.samples = [Sample(first=0, last=0, state=self.state)]

    def now(self) -> float:
        return round(time.monotonic() - self.began, 3)

    def expect_changes(self) -> None:
        self.busy_until = time.monotonic() + BUSY_FOR

    def hurry(self, seconds: float) -> None:
        self.hurried_until = time.monotonic() + seconds

    def watch_swarm(self, machine: Machine) -> None:
        while True:
            looked_at = time.monotonic()
            while (remaining := looked_at + self.interval(machine) - time.monotonic()) > 0:
                time.sleep(min(remaining, BUSY))
            self.look_at(machine)

    def interval(self, machine: Machine) -> float:
        if self.state["leader"] is None and machine.swarm_state != "active/worker":
            return BUSY
        if self.state["leader"] != machine.setup["name"]:
            return ASIDE
        if time.monotonic() < self.hurried_until:
            return HURRIED
        return BUSY if time.monotonic() < self.busy_until else CALM

    def look_at(self, machine: Machine) -> None:
        name = machine.setup["name"]
        store = None
        if machine.engine_runs:
            with suppress(Failure):
                store = self.store_of_leader(machine)
        with self.lock:
            if store and name not in self.leaders:
                self.leaders.append(name)
            if not store and name in self.leaders:
                self.leaders.remove(name)
            if not self.leaders:
                self.note({**self.state, "leader": None})
            elif store and self.leaders[-1] == name:
                self.note({**self.state, "leader": name, "store": store})

    def store_of_leader(self, machine: Machine) -> Store | None:
        """None unless this host believes that it leads."""
        # A follower passes questions on to the leader, and does not answer if that is out of reach.
        limit = 10 if machine.setup["name"] in self.leaders else 1
        if machine.setup["name"] not in self.leaders:
            machine.swarm_state = machine.request("GET", "/_ping", limit).headers.get("Swarm", "")
            if machine.swarm_state in ("inactive", "active/worker"):
                return None
        nodes = [self.node(node) for node in by_age(machine.get("/nodes", limit))]
        if not any(node["manager"] == "leader" and node["host"] == machine.setup["name"] for node in nodes):
            return None
        services = by_age(machine.get("/services?status=true"))
        names = {service["ID"]: service["Spec"]["Name"] for service in services}
        tasks = [task for task in by_age(machine.get("/tasks")) if task.get("ServiceID") in names]
        return Store(
            nodes=nodes,
            services=[service_of(service) for service in services],
            tasks=[task_of(task, names[task["ServiceID"]]) for task in tasks],
        )

    def node(self, node: Json) -> Node:
        manager = node.get("ManagerStatus", {})
        return Node(
            id=node["ID"],
            host=self.host_names.get(node["Description"].get("Hostname")),
            status=node["Status"]["State"],
            availability=node["Spec"]["Availability"],
            manager="leader" if manager.get("Leader") else manager.get("Reachability", "none"),
        )

    def watch_containers(self, machine: Machine) -> None:
        """While only the engine of a host is down, its containers count as before."""
        while True:
            with suppress(Failure):
                containers = machine.get("/containers/json") if machine.unshare else []
                names = [container["Labels"].get("com.docker.swarm.service.name") for container in containers]
                with self.lock:
                    alive = {**(self.state["alive"] or {}), machine.setup["name"]: sorted(filter(None, names))}
                    if alive != self.state["alive"]:
                        self.note({**self.state, "alive": alive})
            time.sleep(2 * BUSY)

    def add_data(self, report: DataReport) -> None:
        with self.lock:
            self.note({**self.state, "data": [*self.state["data"], report]})

    def note(self, state: State) -> None:
        if state == self.state and self.samples:
            self.samples[-1]["last"] = self.now()
        else:
            self.state = state
            self.samples.append(Sample(first=self.now(), last=self.now(), state=state))
            self.expect_changes()


def by_age(objects: list[Json]) -> list[Json]:
    return sorted(objects, key=lambda entry: (datetime.fromisoformat(entry["CreatedAt"]), entry["ID"]))


def service_of(service: Json) -> Service:
    counts = service["ServiceStatus"]
    return Service(
        name=service["Spec"]["Name"],
        update=service.get("UpdateStatus", {}).get("State", "none"),
        replicas=f"{counts['RunningTasks']}/{counts['DesiredTasks']}",
        completed=counts["CompletedTasks"],
    )


def task_of(task: Json, service: str) -> Task:
    status = task["Status"]
    return Task(
        id=task["ID"][:ID_LENGTH],
        service=service,
        # The slots of a replicated job count from 0, which the API leaves out.
        slot=task.get("Slot"),
        node=task.get("NodeID"),
        state=status["State"],
        desired=task["DesiredState"],
        error=status.get("Err", ""),
        container=status.get("ContainerStatus", {}).get("ContainerID", "")[:ID_LENGTH] or None,
    )
