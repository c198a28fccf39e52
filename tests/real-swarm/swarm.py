"""A swarm of three managers and two workers with two registries, and questions about its state."""

from __future__ import annotations

import json
import shlex
import socket
import tarfile
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path

import packages
from engine import Engine, Json
from hosts import Host, address
from processes import run, wait_until

MANAGERS = ["m1", "m2", "m3"]
NODE_KEY = "docker/swarm/certificates/swarm-node.key"
WORKERS = ["w1", "w2"]
REGISTRY_PORT = 5000
REGISTRY = f"registry.test:{REGISTRY_PORT}"
PRIVATE_REGISTRY = f"private.test:{REGISTRY_PORT}"
# The only account of the private registry. The hash is that of the password, made by bcrypt.
USER, PASSWORD = "user", "pass"
PASSWORD_HASH = "$2b$04$MGbrE9DBp5kkN6Dtki0Pm.apDpwkAwk5rIhmnM9O7kVr7pAqPXliq"
APP = f"{REGISTRY}/app"
# What the images run: nothing, until they are told to stop.
SERVE = "trap 'exit 0' TERM; sleep 1000000 & wait"


class Swarm:
    def __init__(self, folder: Path, logs: Path) -> None:
        self.folder = folder
        self.nodes = {name: Engine(name, folder, logs / f"{name}.log") for name in MANAGERS + WORKERS}
        # The node that gets the commands and the questions.
        self.manager = self.nodes["m1"]
        passwords = folder / "passwords"
        passwords.write_text(f"{USER}:{PASSWORD_HASH}\n")
        login = {"auth": {"htpasswd": {"realm": "private", "path": str(passwords)}}}
        self.registry = registry("registry", {}, folder, logs)
        self.private_registry = registry("private", login, folder, logs)
        self.hosts = [*self.nodes.values(), self.registry, self.private_registry]

    def start(self) -> None:
        for host in self.hosts:
            host.power_on()
        for node in self.nodes.values():
            wait_until(f"the engine of {node.name} runs; see {node.log}", partial(node.get, "/version"))
        self.docker(f"swarm init --advertise-addr {self.manager.address}")
        for name in MANAGERS[1:] + WORKERS:
            self.join(name)
        for host in (self.registry, self.private_registry):
            wait_until(f"the registry listens; see {host.log}", partial(registry_listens, host))
        self.publish(f"{APP}:1")
        self.publish(f"{APP}:2")
        self.wait_for_nodes()

    def remove(self) -> None:
        for host in self.hosts:
            host.remove()

    def docker(self, line: str, stdin: str = "") -> str:
        return self.manager.docker(line, stdin)

    def join(self, name: str) -> None:
        token = self.manager.get("/swarm")["JoinTokens"]["Manager" if name in MANAGERS else "Worker"]
        self.nodes[name].docker(f"swarm join --advertise-addr {address(name)} --token {token} {self.manager.address}")

    def build(self, image: str, platform: str = "linux") -> None:
        """Makes an image of BusyBox with a digest of its own, on the manager only."""
        archive, busybox = self.folder / "image.tar", packages.busybox(self.folder / "tools")
        with tarfile.open(archive, "w") as files:
            files.add(busybox, "bin/busybox")
            for name in sorted(set(run(busybox, "--list").split()) - {"busybox"}):
                link = tarfile.TarInfo(f"bin/{name}")
                link.type, link.linkname = tarfile.SYMTYPE, "busybox"
                files.addfile(link)
        command = shlex.quote(f"CMD {json.dumps(['sh', '-c', SERVE])}")
        changes = f"--change {command} --change 'ENV PATH=/bin IMAGE={image}'"
        self.docker(f"import --platform {platform} {changes} {archive} {image}")

    def publish(self, image: str, platform: str = "linux") -> None:
        """Puts a new image into its registry, and leaves it on no node."""
        self.build(image, platform)
        self.docker(f"push {image}")
        self.docker(f"rmi {image}")

    def log_in(self) -> None:
        self.docker(f"login --username {USER} --password-stdin {PRIVATE_REGISTRY}", stdin=PASSWORD)

    def lock_and_restart(self, names: list[str]) -> str:
        """Turns on autolock, restarts some managers, and returns the unlock key."""
        self.docker("swarm update --autolock")
        key = self.docker("swarm unlock-key --quiet")
        # Each manager encrypts its own key when it hears of the change.
        for name in names:
            wait_until(f"the key of {name} is encrypted", partial(is_encrypted, self.nodes[name].disk / NODE_KEY))
        for name in names:
            self.nodes[name].power_off()
        for name in names:
            self.nodes[name].power_on()
            wait_until(f"{name} is locked", partial(is_locked, self.nodes[name]))
        return key

    def turn_off_autolock(self) -> None:
        self.docker("swarm update --autolock=false")
        keys = [self.nodes[name].disk / NODE_KEY for name in MANAGERS]
        wait_until("no manager's key is encrypted", lambda: not any(map(is_encrypted, keys)))

    def unlock(self, names: list[str], key: str) -> None:
        """`swarm unlock` waits for a leader, so all managers get it at the same time."""
        with ThreadPoolExecutor() as threads:
            list(threads.map(lambda name: self.nodes[name].docker("swarm unlock", stdin=key), names))

    def create(self, service: str, options: str) -> None:
        self.docker(f"service create --detach --name {service} {options}")

    def update(self, service: str, options: str) -> None:
        self.docker(f"service update --detach {options} {service}")

    def remove_services(self) -> None:
        for service in self.manager.get("/services"):
            self.docker(f"service rm {service['ID']}")
        wait_until("no container runs", lambda: not any(node.get("/containers/json") for node in self.nodes.values()))

    def entries(self, name: str) -> list[Json]:
        """The nodes with a host name. A host that has joined again has two."""
        return [node for node in self.manager.get("/nodes") if node["Description"].get("Hostname") == name]

    def states(self, name: str) -> list[str]:
        return sorted(node["Status"]["State"] for node in self.entries(name))

    def peers(self) -> list[str]:
        """The addresses with which the manager gossips, including its own."""
        return [peer["IP"] for peer in self.manager.get("/networks/ingress").get("Peers") or []]

    def tasks(self, service: str) -> list[Json]:
        service_id = self.manager.get(f"/services/{service}")["ID"]
        return [task for task in self.manager.get("/tasks") if task["ServiceID"] == service_id]

    def running(self, service: str) -> list[Json]:
        return [task for task in self.tasks(service) if task["DesiredState"] == task["Status"]["State"] == "running"]

    def update_state(self, service: str) -> str | None:
        state: str | None = self.manager.get(f"/services/{service}").get("UpdateStatus", {}).get("State")
        return state

    def wait_for_nodes(self) -> None:
        def are_well() -> bool:
            nodes = self.manager.get("/nodes")
            states = [node["Status"]["State"] for node in nodes]
            managers = [node["ManagerStatus"]["Reachability"] for node in nodes if "ManagerStatus" in node]
            return states == ["ready"] * len(self.nodes) and managers == ["reachable"] * len(MANAGERS)

        wait_until("there are five nodes, all Ready, with three Reachable managers", are_well)

    def wait_for_service(self, service: str, count: int) -> None:
        """Waits until so many tasks keep running, and no update is left unfinished."""

        def is_settled() -> bool:
            is_updated = self.update_state(service) in (None, "completed", "rollback_completed")
            return is_updated and len(self.running(service)) == count

        wait_until(f"{service} runs {count} tasks, with no unfinished update", is_settled, lasting=2)

    def wait_for_update(self, service: str, state: str) -> None:
        wait_until(f"the update of {service} is {state}", lambda: self.update_state(service) == state)

    def wait_for_error(self, service: str, text: str, count: int = 1) -> None:
        self.wait_for_tasks(service, f'say "{text}"', lambda status: text in status.get("Err", ""), count)

    def wait_for_tasks(self, service: str, what: str, matches: Callable[[Json], bool], count: int) -> None:
        """Waits until so many tasks have had a matching status, whether or not the history still has them."""
        seen: set[str] = set()

        def are_seen() -> bool:
            seen.update(task["ID"] for task in self.tasks(service) if matches(task["Status"]))
            return len(seen) >= count

        wait_until(f"{count} tasks of {service} {what}", are_seen)


def registry(name: str, settings: Json, folder: Path, logs: Path) -> Host:
    config = folder / f"{name}.json"
    storage = {"filesystem": {"rootdirectory": "/var/lib/registry"}}
    http = {"addr": f":{REGISTRY_PORT}"}
    config.write_text(json.dumps({"version": "0.1", "storage": storage, "http": http, **settings}))
    return Host(name, folder, logs / f"{name}.log", ["docker-registry", "serve", str(config)])


def registry_listens(host: Host) -> bool:
    with socket.socket() as probe:
        return probe.connect_ex((host.address, REGISTRY_PORT)) == 0


def is_encrypted(key_file: Path) -> bool:
    return "ENCRYPTED" in key_file.read_text()


def is_locked(node: Engine) -> bool:
    return bool(node.get("/info")["Swarm"]["LocalNodeState"] == "locked")
