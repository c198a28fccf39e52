"""Plays scripts side by side, each in namespaces of its own, and keeps their recordings in a folder.

The folder has a subfolder for each scenario and timeline, with `1.json.gz`, `2.json.gz` and so on for its plays, and
the engines' logs of each play.
"""

from __future__ import annotations

import json
import signal
import sys
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from pathlib import Path

import isolation
import packages
import player
import recording
from processes import Failure
from script import Script, timeline_digest

# Seconds between the starts of two plays, since starting engines takes much CPU time.
PAUSE = 4
# A play that has not ended so many seconds after the end of its scenario hangs.
OVERTIME = 400


@dataclass(frozen=True)
class Scenario:
    file: Path
    script: Script

    def folder(self, root: Path) -> Path:
        return root / "recordings" / f"{self.script['name']}-{timeline_digest(self.script)}"

    def recordings(self, root: Path) -> list[recording.Recording]:
        files = sorted(self.folder(root).glob("*.json.gz"), key=lambda file: int(file.name.partition(".")[0]))
        return [recording.load(file) for file in files]


def play_all(scenarios: Iterable[Scenario], root: Path, jobs: int) -> int:
    """Adds a recording of each scenario, and returns the highest exit code of the plays."""
    isolation.check_machine()
    packages.install(root / "packages")
    return isolation.run_isolated(commands(scenarios, root), root / "packages", jobs, PAUSE)


def commands(scenarios: Iterable[Scenario], root: Path) -> Iterator[list[str]]:
    for scenario in scenarios:
        folder = scenario.folder(root)
        number = 1 + max((int(logs.name) for logs in folder.glob("*") if logs.name.isdigit()), default=0)
        logs = folder / str(number)
        logs.mkdir(parents=True)
        (logs / "script.json").write_text(json.dumps(scenario.script))
        print(f"playing {scenario.script['name']} for {scenario.script['until']:.0f} s", flush=True)
        yield [sys.executable, __file__, str(logs), str(scenario.file.resolve().parent), str(root / "packages")]


def play_inside(logs: Path, beside: Path, tools: Path, state: Path) -> int:
    script: Script = json.loads((logs / "script.json").read_text())
    signal.alarm(int(script["until"]) + OVERTIME)
    try:
        isolation.furnish(state, tools)
        recording.save(player.play(script, beside, state, logs), logs.with_suffix(".json.gz"))
    except Failure as failure:
        print(f"error: {script['name']} was not played: {failure}", file=sys.stderr)
        return 2
    return 0


if __name__ == "__main__":
    sys.exit(play_inside(*map(Path, sys.argv[1:])))
