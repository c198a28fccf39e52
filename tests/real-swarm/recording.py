"""What a play has seen: states of the swarm and results of commands. Times are seconds since the start."""

from __future__ import annotations

import gzip
import json
from pathlib import Path
from typing import NotRequired, TypedDict


class Node(TypedDict):
    id: str
    # None until the node has described itself.
    host: str | None
    status: str
    availability: str
    manager: str


class Service(TypedDict):
    name: str
    update: str
    replicas: str
    completed: int


class Task(TypedDict):
    id: str
    service: str
    slot: int | None
    # The id of its node.
    node: str | None
    state: str
    desired: str
    error: str
    container: str | None


class Store(TypedDict):
    """What the leader lists. Nodes and tasks are in the order of their creation."""

    nodes: list[Node]
    services: list[Service]
    tasks: list[Task]


class DataReport(TypedDict):
    """What a program has found when it opened its data."""

    container: str
    # The same for all programs that see the same files.
    copy: str
    is_new: bool
    damages: bool


class State(TypedDict):
    leader: str | None
    # Without a leader nothing can be listed, and nothing can change, so this is what the last leader has listed.
    store: Store
    # The service of each running container, by host. None if containers are not watched.
    alive: dict[str, list[str]] | None
    data: list[DataReport]


class Sample(TypedDict):
    """A state, with the first and the last time at which it was seen."""

    first: float
    last: float
    state: State


class CommandResult(TypedDict):
    id: int
    host: str
    line: str
    began: float
    # Both are None if the client still ran at the end.
    ended: float | None
    exit_code: int | None
    output: str
    # The player has added `--detach`, so this is not the result of the command as written.
    is_detached: NotRequired[bool]


class Recording(TypedDict):
    scenario: str
    # The `timeline_digest` of the script.
    timeline: str
    engine: str
    end: float
    # By how much the player was late with a step of the timeline, at most.
    lag: float
    # Faults that found nothing to act on.
    notes: list[str]
    samples: list[Sample]
    commands: list[CommandResult]


def save(recording: Recording, file: Path) -> None:
    """The file appears as a whole or not at all, so an interrupted run can be resumed."""
    unfinished = file.with_suffix(".unfinished")
    unfinished.write_bytes(gzip.compress(json.dumps(recording).encode(), mtime=0))
    unfinished.rename(file)


def load(file: Path) -> Recording:
    recording: Recording = json.loads(gzip.decompress(file.read_bytes()))
    return recording
