"""Plays a round of maintenance as an operator would, who looks at the real swarm once a second."""

from __future__ import annotations

import signal
import subprocess
import time
from collections.abc import Callable
from contextlib import suppress

from machine import Machine
from processes import Failure
from recording import Node
from sampler import Sampler
from script import Round
from stage import Stage
from values import is_running

POLL = 1
# An engine without containers has ended so many seconds after its signal.
SHUTDOWN = 2


class Operator:
    def __init__(self, entry: Round, stage: Stage, sampler: Sampler) -> None:
        self.entry = entry
        self.stage = stage
        self.sampler = sampler

    def run(self) -> None:
        waiting = list(self.entry["hosts"])
        while waiting:
            host = next((host for host in waiting if host != self.sampler.state["leader"]), waiting[0])
            waiting.remove(host)
            self.maintain(self.stage.machines[host])
            if self.entry["pause"] is None:
                self.wait_until(self.is_healed)
            else:
                time.sleep(self.entry["pause"])

    def maintain(self, machine: Machine) -> None:
        host = machine.setup["name"]
        self.wait_until(lambda: self.is_ready(machine))
        before = self.node(host)["availability"]
        self.set_availability(host, "drain")
        self.wait_until(lambda: not (self.sampler.state["alive"] or {}).get(host))

        returns = time.monotonic() + self.entry["down"]
        machine.end_engine(signal.SIGTERM)
        time.sleep(min(SHUTDOWN, self.entry["down"]))
        machine.unplug()
        machine.power_off()
        time.sleep(max(0, returns - time.monotonic()))
        machine.start()

        self.wait_until(lambda: self.is_ready(machine))
        self.set_availability(host, before)

    def wait_until(self, holds: Callable[[], bool]) -> None:
        while not holds():
            self.sampler.expect_changes()
            time.sleep(POLL)

    def node(self, host: str) -> Node:
        return [node for node in self.sampler.state["store"]["nodes"] if node["host"] == host][-1]

    def is_ready(self, machine: Machine) -> bool:
        node = self.node(machine.setup["name"])
        is_listed = self.sampler.state["leader"] and node["status"] == "ready" and node["manager"] != "unreachable"
        with suppress(Failure):
            return bool(is_listed and machine.engine_runs and machine.request("GET", "/_ping", POLL))
        return False

    def set_availability(self, host: str, availability: str) -> None:
        while self.node(host)["availability"] != availability:
            if leader := self.sampler.state["leader"]:
                words = ["docker", "node", "update", "--availability", availability, self.node(host)["id"]]
                subprocess.run(words, env=self.stage.machines[leader].environment, capture_output=True, check=False)
            self.sampler.expect_changes()
            time.sleep(POLL)

    def is_healed(self) -> bool:
        store = self.sampler.state["store"]
        jobs = {task["service"] for task in store["tasks"] if task["desired"] == "complete"}
        for service in store["services"]:
            running = sum(is_running(task) and task["service"] == service["name"] for task in store["tasks"])
            if service["name"] not in jobs and running < int(service["replicas"].partition("/")[2]):
                return False
        return True
