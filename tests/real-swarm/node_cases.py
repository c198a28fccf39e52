"""Nodes that are lost, cut off or locked, and swarms without a quorum."""

from __future__ import annotations

import time
from functools import partial

from case import Case, expect_database_on_w1, start_database_on_w1, wait_until_stuck
from live_doctor import Doctor, first_commands
from processes import Failure, wait_until
from swarm import APP, MANAGERS, Swarm


def pinned_node_drained(swarm: Swarm, doctor: Doctor) -> None:
    start_database_on_w1(swarm)
    swarm.docker("node update --availability drain w1")
    wait_until_stuck(swarm, "db")
    doctor.paste(doctor.finds("no-node-available", "db"))
    swarm.wait_for_service("db", 1)
    expect_database_on_w1(swarm)


def worker_rejoined(swarm: Swarm, doctor: Doctor) -> None:
    """The new entry of the node lacks the label."""
    start_database_on_w1(swarm)
    swarm.nodes["w1"].docker("swarm leave")
    swarm.join("w1")
    wait_until("w1 is both Down and Ready", lambda: swarm.states("w1") == ["down", "ready"])
    wait_until_stuck(swarm, "db")
    doctor.paste(doctor.finds("no-node-constraints", "db"))
    swarm.wait_for_service("db", 1)
    expect_database_on_w1(swarm)
    doctor.paste(doctor.finds("stale-node", "w1", warning_suffices=True, dump=False))
    swarm.wait_for_nodes()


def manager_rejoined(swarm: Swarm, doctor: Doctor) -> None:
    """Raft has four members, of which three live, so one more loss would end the quorum."""
    swarm.nodes["m3"].docker("swarm leave --force")
    swarm.join("m3")
    wait_until("m3 is both Down and Ready", lambda: swarm.states("m3") == ["down", "ready"])
    doctor.paste(doctor.finds(naming="quorum"))
    swarm.wait_for_nodes()


def database_node_off(swarm: Swarm, doctor: Doctor) -> None:
    start_database_on_w1(swarm)
    swarm.nodes["w1"].power_off()
    wait_until_stuck(swarm, "db")
    doctor.finds("node-down", "w1")
    swarm.nodes["w1"].power_on()
    swarm.wait_for_service("db", 1)


def disk_full(swarm: Swarm, doctor: Doctor) -> None:
    """The next task is rejected, or stays Accepted because the agent cannot write its own database."""
    start_database_on_w1(swarm)
    swarm.nodes["w1"].fill_disk()
    swarm.update("db", "--force")
    swarm.wait_for_error("db", "no space left on device")
    doctor.finds("disk-full", "w1")
    # By now the newest task may hang without an error, or may even run.
    time.sleep(30)
    doctor.finds("disk-full", "w1", warning_suffices=bool(swarm.running("db")))
    swarm.nodes["w1"].free_disk()
    swarm.update("db", "--force")
    swarm.wait_for_service("db", 1)


def frozen_engine(swarm: Swarm, doctor: Doctor) -> None:
    """The engine that doctor asks accepts connections and never answers, so there is no dump."""
    swarm.manager.freeze()
    doctor.finds(dump=False)
    swarm.manager.thaw()
    swarm.wait_for_nodes()


def quorum_lost(swarm: Swarm, doctor: Doctor) -> None:
    for name in ("m2", "m3"):
        swarm.nodes[name].power_off()
    wait_until("m1 sees no leader", swarm.manager.sees_no_leader)
    doctor.finds("no-leader")
    for name in ("m2", "m3"):
        swarm.nodes[name].power_on()
    swarm.wait_for_nodes()


def asked_on_cut_manager(swarm: Swarm, doctor: Doctor) -> None:
    """The other two managers have a leader, so the first repair must not be a new cluster."""
    cut = swarm.manager = swarm.nodes["m3"]
    cut.firewall("--insert INPUT -p tcp --dport 2377 -j DROP")
    wait_until("m3 sees no leader", cut.sees_no_leader)
    diagnosis = doctor.finds("no-leader", "This manager")
    if any("--force-new-cluster" in command for command in first_commands(diagnosis)):
        raise Failure("the first repair would split the swarm")
    cut.firewall("--flush INPUT")
    swarm.wait_for_nodes()


def all_locked(swarm: Swarm, doctor: Doctor) -> None:
    key = swarm.lock_and_restart(MANAGERS)
    doctor.finds("locked")
    swarm.unlock(MANAGERS, key)
    swarm.wait_for_nodes()
    # An engine that was unlocked may never start its gossip. A restart without a lock repairs that.
    swarm.turn_off_autolock()
    for name in MANAGERS:
        swarm.nodes[name].power_off()
        swarm.nodes[name].power_on()
        wait_until(f"{name} gossips", partial(has_peers, swarm, name))
        swarm.wait_for_nodes()


def has_peers(swarm: Swarm, name: str) -> bool:
    return bool(swarm.nodes[name].get("/networks/ingress").get("Peers"))


def port_2377_closed(swarm: Swarm, doctor: Doctor) -> None:
    """The worker is Down, but still gossips, so its host cannot be off."""
    swarm.create("agent", f"--mode global {APP}:1")
    swarm.wait_for_service("agent", 5)
    swarm.nodes["w2"].block_port(2377)
    wait_until("w2 is Down", lambda: swarm.states("w2") == ["down"])
    doctor.expect_first_cause(doctor.finds("node-down", "w2"), "2377")
    swarm.nodes["w2"].open_port(2377)
    swarm.wait_for_nodes()


def port_7946_closed(swarm: Swarm, doctor: Doctor) -> None:
    swarm.docker("network create --driver overlay back")
    swarm.create("agent", f"--mode global --network back --endpoint-mode dnsrr {APP}:1")
    swarm.wait_for_service("agent", 5)
    for chain in ("INPUT", "OUTPUT"):
        for protocol in ("tcp", "udp"):
            swarm.nodes["w2"].firewall(f"--insert {chain} -p {protocol} --dport 7946 -j DROP")
    wait_until("m1 has four peers", lambda: len(swarm.manager.get("/networks/back")["Peers"]) == 4)
    doctor.finds("peers-missing", "w2")
    for chain in ("INPUT", "OUTPUT"):
        swarm.nodes["w2"].firewall(f"--flush {chain}")


CASES = [
    Case(play, only_services=False)
    for play in (
        pinned_node_drained,
        worker_rejoined,
        manager_rejoined,
        database_node_off,
        disk_full,
        frozen_engine,
        quorum_lost,
        asked_on_cut_manager,
        all_locked,
        port_2377_closed,
        port_7946_closed,
    )
]
