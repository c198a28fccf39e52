"""What a run or a sweep has not tested."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any


@dataclass(frozen=True)
class Untested:
    """An input of a scenario that had no effect, or an expectation that passed without evidence."""

    kind: str
    """`image`, `fault`, `failure_process`, `command`, `placement`, `parameter`, `traffic` or `expectation`."""
    subject: str
    """Its name, such as the key of an image. Empty for faults, commands and expectations."""
    line: int
    """Its line in the scenario, counted from 1."""
    problem: str
    fix: str
    """The likely fix."""
    runs: int = 1
    """The number of runs that have not tested it."""


def read_untested(entries: list[dict[str, Any]]) -> list[Untested]:
    """The list of the program's JSON."""
    return [
        Untested(entry["kind"], entry["subject"], entry["line"], entry["problem"], entry["fix"], entry.get("runs", 1))
        for entry in entries
    ]
