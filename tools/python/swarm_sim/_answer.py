"""Questions about a stack: `size`, `survive` and `plan`."""

from __future__ import annotations

import json
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from swarm_sim._program import call


@dataclass(frozen=True)
class Answer:
    """The result of `size`, `survive` or `plan`."""

    passed: bool
    """False if the command exits with code 1: no cluster is large enough, or the plan has a problem."""
    data: dict[str, Any]
    """Everything as the command prints it with `--format json`."""


def size(stack: str | Path, **flags: object) -> Answer:
    """Finds how many workers a stack needs. Keywords are flags of `swarm-sim size`: `cpus=8, memory="32g"`."""
    return _ask("size", stack, flags)


def survive(scenario: str | Path, **flags: object) -> Answer:
    """Finds how many hosts a service can lose. Keywords are flags of `swarm-sim survive`: `managers=5, workers=3`."""
    return _ask("survive", scenario, flags)


def plan(file: str | Path, **flags: object) -> Answer:
    """Shows what deploying a stack file will do. Keywords are flags of `swarm-sim plan`: `was="old.yml", workers=3`."""
    return _ask("plan", file, flags)


def _ask(command: str, file: str | Path, flags: dict[str, object]) -> Answer:
    words = []
    for name, values in flags.items():
        flag = f"--{name.replace('_', '-')}"
        for value in values if isinstance(values, list | tuple) else [values]:
            if isinstance(value, range) and value.step == 1:
                words.append(f"{flag}={value.start}..{value.stop}")
            elif value is not None and value is not False:
                words.append(flag if value is True else f"{flag}={value}")
    process = call([command, *words, "--format", "json", "--", file])
    return Answer(passed=process.returncode == 0, data=json.loads(process.stdout))
