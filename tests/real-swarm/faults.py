"""Applies the faults and repairs of a timeline to the real hosts and their network."""

from __future__ import annotations

import signal
import threading
from contextlib import suppress

from machine import Machine
from processes import Failure
from sampler import Sampler
from script import LEADER, ContainerFault, FaultStep, HostFault, LinkFault
from stage import Stage
from switch import Drop
from values import host_of, newest_task


class Faults:
    def __init__(self, stage: Stage, sampler: Sampler) -> None:
        self.stage = stage
        self.sampler = sampler
        # Who led when each fault began, by the number of the fault.
        self.leaders: dict[int, str | None] = {}
        self.notes: list[str] = []

    def apply(self, steps: list[FaultStep]) -> None:
        """Applies the faults of one instant. Those of links take effect together."""
        drops = list(self.stage.switch.drops)
        leader = self.sampler.state["leader"]
        for step in steps:
            self.leaders[step["number"]] = leader
            self.apply_one(step)
        if drops != self.stage.switch.drops:
            self.stage.switch.apply()

    def apply_one(self, step: FaultStep) -> None:
        fault = step["fault"]
        if fault["kind"] == "drop" or fault["kind"] == "heal":
            self.change_links(step, fault)
        elif fault["kind"] == "container":
            threading.Thread(target=self.act_on_container, args=(fault,), daemon=True).start()
        elif fault["kind"] == "push":
            self.stage.registry.push(fault["image"])
        elif fault["kind"] == "registry":
            self.stage.registry.delays[fault["name"]] = fault["delay"]
        else:
            self.act_on_hosts(fault, self.machines(step, fault["hosts"]))

    def machines(self, step: FaultStep, names: list[str]) -> list[Machine]:
        """A fault of the leader does nothing while there is none."""
        leader = self.leaders[step["number"] if step["ends"] is None else step["ends"]]
        hosts = [leader if name == LEADER else name for name in names]
        if None in hosts:
            self.notes.append(f"at {step['at']:g} s, no manager leads")
        return [self.stage.machines[host] for host in hosts if host]

    def act_on_hosts(self, fault: HostFault, machines: list[Machine]) -> None:
        if fault["kind"] in ("crash", "lose_disk"):
            for machine in machines:
                machine.unplug()
        for machine in machines:
            match fault["kind"]:
                case "crash":
                    machine.power_off()
                case "lose_disk":
                    machine.power_off()
                    machine.wipe_disk()
                case "kill":
                    machine.end_engine(signal.SIGKILL)
                case "stop":
                    machine.end_engine(signal.SIGTERM)
                case "restart":
                    machine.start()
                case "disk_full":
                    machine.fill_disk()
                case "free_disk":
                    with suppress(FileNotFoundError):
                        machine.free_disk()

    def change_links(self, step: FaultStep, fault: LinkFault) -> None:
        switch = self.stage.switch
        ends = [[machine.address for machine in self.machines(step, link)] for link in fault["links"]]
        links = [(link[0], link[1]) for link in ends if len(set(link)) == 2]

        def is_healed(drop: Drop) -> bool:
            if step["ends"] is not None:
                return drop.fault == step["ends"]
            return (drop.sender, drop.receiver) in links and (not fault["packets"] or drop.packets in fault["packets"])

        if fault["kind"] == "heal":
            switch.drops = [drop for drop in switch.drops if not is_healed(drop)]
            return
        for sender, receiver in links:
            for packets in fault["packets"]:
                switch.drops.append(Drop(step["number"], sender, receiver, packets, fault["share"]))

    def act_on_container(self, fault: ContainerFault) -> None:
        at, store = self.sampler.now(), self.sampler.state["store"]
        task = newest_task(store, fault["task"])
        host = host_of(store, task) if task else None
        try:
            if not task or not host:
                raise Failure("it has no node")
            # The managers may not know the container yet, but its name has the id of its task.
            machine = self.stage.machines[host]
            for container in machine.get("/containers/json"):
                if task["id"] in container["Names"][0]:
                    machine.request("POST", f"/containers/{container['Id']}/{fault['action']}", limit=60)
                    return
            raise Failure("its container does not run")
        except Failure as failure:
            self.notes.append(f"at {at:g} s, the fault of {fault['task']} does nothing: {failure}")
