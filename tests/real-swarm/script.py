"""A scenario as the project's loader has resolved it. The crate in `resolver` writes this JSON. Times are seconds."""

from __future__ import annotations

import hashlib
import json
import os
from pathlib import Path
from typing import Literal, NotRequired, TypedDict

from processes import Failure, attempt

ROOT = Path(__file__).resolve().parents[2]
LIBRARY = ROOT / "scenarios/library"
# In a fault, the manager that leads when the fault begins.
LEADER = "<leader>"


class HostSetup(TypedDict):
    name: str
    hostname: str
    address: str
    role: Literal["manager", "worker"] | None
    availability: str
    labels: list[str]
    engine_labels: list[str]
    nano_cpus: int
    memory_bytes: int
    generic: list[str]


class Cluster(TypedDict):
    start: Literal["settled", "empty", "off"]
    hosts: list[HostSetup]
    heartbeat: float
    history: int
    snapshot_interval: int
    data_path_port: int | None
    pools: list[str]
    subnet_bits: int | None


class Exit(TypedDict):
    code: int
    after: float


class Profile(TypedDict):
    """How an image behaves on one host."""

    cached: bool
    missing: bool
    private: bool
    pull: float
    stop: float
    stop_code: int
    ignores_stop: bool
    exit: Exit | None
    healthy_after: float
    unhealthy_after: float | None
    check_hangs: bool
    # None means all ports.
    ports: list[int] | None
    listens_after: float


class Need(TypedDict):
    name: str
    port: int | None


class StartNeed(TypedDict):
    to: Need
    every: float | None
    gives_up_after: float | None


class Memory(TypedDict):
    initial: int
    per_hour: int
    ceiling: int | None
    in_child: bool


class Data(TypedDict):
    path: str | None
    variable: str | None
    per_hostname: bool
    commands: list[str]
    volumes: list[str]
    second_writer: Literal["fails", "damages", "shares"]
    # The images whose data this one cannot read.
    unreadable: list[str]
    exit: Exit
    requires: list[str]
    after_overlap: Exit | None


class Image(TypedDict):
    reference: str
    on: dict[str, Profile]
    check: dict[str, int] | None
    # How a container without arguments ends by itself.
    ending: Exit | None
    token_lasts: float | None
    start_needs: list[StartNeed]
    health_needs: list[Need]
    memory: Memory | None
    data: Data | None


class Command(TypedDict):
    id: int
    host: str | None
    line: str
    input: str
    changes: bool
    # Whether its client goes on until the tasks have converged.
    waits: bool


class Client(TypedDict):
    at: float
    commands: list[Command]


class HostFault(TypedDict):
    kind: Literal["crash", "lose_disk", "kill", "stop", "restart", "disk_full", "free_disk"]
    hosts: list[str]


class LinkFault(TypedDict):
    kind: Literal["drop", "heal"]
    # Each link is a sender and a receiver.
    links: list[list[str]]
    # `all`, `esp`, or a protocol and a port, as in `udp/7946`. An empty list heals everything.
    packets: list[str]
    share: NotRequired[float]


class ContainerFault(TypedDict):
    kind: Literal["container"]
    task: str
    # The end of the route of the Engine API.
    action: str


class Push(TypedDict):
    kind: Literal["push"]
    image: str


class SlowRegistry(TypedDict):
    kind: Literal["registry"]
    name: str
    delay: float


class FaultStep(TypedDict):
    at: float
    number: int
    # The number of the fault whose duration is over.
    ends: int | None
    fault: HostFault | LinkFault | ContainerFault | Push | SlowRegistry


class Round(TypedDict):
    """Rolling maintenance."""

    at: float
    hosts: list[str]
    down: float
    # None waits until all services have their replicas again.
    pause: float | None


class Subject(TypedDict):
    kind: Literal["service", "node", "task", "cluster", "command", "requests"]
    name: NotRequired[str]
    # Of a node: which node object of its host, from 1. None means the last one.
    number: NotRequired[int | None]
    # Of a task: its slot or its host.
    replica: NotRequired[int | str]
    ids: NotRequired[list[int]]


class Condition(TypedDict):
    """A value of the subject has bounds, is one of some values, or contains a text."""

    key: str
    min: NotRequired[int]
    max: NotRequired[int | None]
    one_of: NotRequired[list[str | None]]
    contains: NotRequired[str]
    # The value lists a host for each task, and the bounds are for each of these groups of hosts.
    groups: NotRequired[list[list[str]]]


class Expectation(TypedDict):
    line: int
    form: Literal["at", "between", "always", "never", "sometimes", "over"]
    first: float
    last: float
    subject: Subject
    conditions: list[Condition]


class Script(TypedDict):
    name: str
    until: float
    cluster: Cluster
    images: list[Image]
    # How containers end by themselves, by their arguments.
    endings: dict[str, Exit]
    # The programs that health checks run without a shell.
    check_programs: list[str]
    # The paths of hosts that containers mount, and NFS exports such as `:/export`.
    folders: list[str]
    # What `swarm join` names in place of a host of the scenario.
    strangers: list[str]
    clients: list[Client]
    faults: list[FaultStep]
    rounds: NotRequired[list[Round]]
    expectations: list[Expectation]
    refusals: list[str]


def resolve(files: list[Path]) -> list[Script]:
    """Loads scenario files. `RESOLVE_SCENARIO` names a built resolver; without it, cargo builds one."""
    built = os.environ.get("RESOLVE_SCENARIO")
    cargo = ["cargo", "run", "--quiet", "--manifest-path", str(ROOT / "Cargo.toml"), "--package", "resolver", "--"]
    result = attempt(*([built] if built else cargo), *files, limit=3600)
    if result.returncode != 0:
        raise Failure(result.stderr.strip().removeprefix("error: "))
    return [json.loads(line) for line in result.stdout.splitlines()]


def timeline_digest(script: Script) -> str:
    """Identifies what is played, so that a recording can be judged again when only expectations change."""
    played = {key: value for key, value in script.items() if key not in ("expectations", "refusals", "until")}
    return hashlib.sha256(json.dumps(played, sort_keys=True).encode()).hexdigest()[:12]


def expected_commands(script: Script) -> set[int]:
    """The ids of the commands that an expectation is about."""
    return {number for expectation in script["expectations"] for number in expectation["subject"].get("ids", [])}


def needs_containers(expectation: Expectation) -> bool:
    """Whether it is about something that the managers do not list."""
    return any(condition["key"] in ("alive", "alive_on", "data") for condition in expectation["conditions"])


def change_times(script: Script) -> list[float]:
    """The times of all faults and of all commands that change something, in order."""
    times = [step["at"] for step in script["faults"]]
    times += [entry["at"] for entry in script.get("rounds", [])]
    for client in script["clients"]:
        if any(command["changes"] for command in client["commands"]):
            times.append(client["at"])
    return sorted(times)
