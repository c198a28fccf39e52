"""Sets up what a scenario starts with: its hosts, their network, their images and their swarm."""

from __future__ import annotations

import shlex
import time
from collections.abc import Callable
from functools import partial
from pathlib import Path

import packages
from images import Builder, parse_reference
from machine import Machine
from processes import Failure, wait_until
from recording import DataReport
from registry import DOCKER_HUB_HOST, Registry, registries_of
from script import Script
from switch import Switch

# Seconds for which a new swarm is left alone, so that each node has sent a heartbeat and has joined the gossip.
SETTLING = 6


class Stage:
    def __init__(self, script: Script, folder: Path, logs: Path, on_data: Callable[[DataReport], None]) -> None:
        self.script = script
        self.cluster = script["cluster"]
        self.folder = folder
        addresses = [host["address"] for host in self.cluster["hosts"]]
        strangers = sorted({stranger.partition(":")[0] for stranger in script["strangers"]} - set(addresses))
        registries = [DOCKER_HUB_HOST, *(name.partition(":")[0] for name in registries_of(script))]
        self.switch = Switch(folder, addresses, strangers, registries)
        self.registry = Registry(script, Builder(script, packages.busybox(folder / "tools")), on_data)
        self.machines: dict[str, Machine] = {}
        for number, host in enumerate(self.cluster["hosts"], 1):
            self.machines[host["name"]] = Machine(host, number, folder, logs)
            self.machines[host["name"]].prepare(addresses + strangers, script["folders"])
        self.engine_version = ""

    def set_up(self) -> None:
        for machine in self.machines.values():
            if any(image["memory"] for image in self.script["images"]):
                machine.limit_memory()
            # One after the other, so that the swarms beside this one keep their share of the CPUs.
            machine.start()
            wait_until(f"an engine runs; see {machine.log}", partial(machine.get, "/version"))
            self.engine_version = machine.get("/version")["Version"].partition("+")[0]
            self.pull_cached_images(machine)
        self.registry.is_open = False
        if self.cluster["start"] != "empty":
            self.form_swarm()

    def pull_cached_images(self, machine: Machine) -> None:
        for image in self.script["images"]:
            if image["on"][machine.setup["name"]]["cached"]:
                registry, repository, tag = parse_reference(image["reference"])
                machine.request("POST", f"/images/create?fromImage={registry}/{repository}&tag={tag}", 60)
                machine.get(f"/images/{image['reference']}/json")

    def form_swarm(self) -> None:
        leader, *others = members = [machine for machine in self.machines.values() if machine.setup["role"]]
        leader.docker(f"swarm init --advertise-addr {leader.address} {self.settings_flags()} {self.network_flags()}")
        tokens = leader.get("/swarm")["JoinTokens"]
        for machine in others:
            token = tokens["Manager" if machine.setup["role"] == "manager" else "Worker"]
            machine.docker(f"swarm join --advertise-addr {machine.address} --token {token} {leader.address}")

        def are_ready() -> bool:
            return [node["Status"]["State"] for node in leader.get("/nodes")] == ["ready"] * len(members)

        wait_until("all nodes are Ready", are_ready)
        for machine in members:
            flags = [f"--label-add={label}" for label in machine.setup["labels"]]
            if machine.setup["availability"] != "active":
                flags.append(f"--availability={machine.setup['availability']}")
            if flags:
                leader.docker(shlex.join(["node", "update", *flags, machine.setup["hostname"]]))
        time.sleep(SETTLING)
        if not leader.get(f"/nodes/{leader.setup['hostname']}")["ManagerStatus"].get("Leader"):
            raise Failure("the first manager has lost the lead before the start")

    def settings_flags(self) -> str:
        heartbeat, history = self.cluster["heartbeat"], self.cluster["history"]
        snapshots = self.cluster["snapshot_interval"]
        return f"--dispatcher-heartbeat={heartbeat}s --task-history-limit={history} --snapshot-interval={snapshots}"

    def network_flags(self) -> str:
        flags = [f"--default-addr-pool={pool}" for pool in self.cluster["pools"]]
        if self.cluster["subnet_bits"]:
            flags.append(f"--default-addr-pool-mask-length={self.cluster['subnet_bits']}")
        if self.cluster["data_path_port"]:
            flags.append(f"--data-path-port={self.cluster['data_path_port']}")
        return " ".join(flags)
