"""Plays scripts side by side, each in namespaces of its own, and keeps their recordings in a folder.

The folder has a subfolder for each scenario and timeline, with `1.json.gz`, `2.json.gz` and so on for its plays, and
the engines' logs of each play.
"""

from __future__ import annotations

import json
import os
import signal
import statistics
import sys
import time
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from pathlib import Path

import isolation
import packages
import player
import recording
from judge import covers
from processes import Failure
from script import Script, timeline_digest

# Seconds for which the load of the machine is measured before a play starts, and how often at most.
MEASURING = 6
MEASUREMENTS_MAX = 3
# A play that has not ended so many seconds after the end of its scenario hangs.
OVERTIME = 400


@dataclass(frozen=True)
class Scenario:
    file: Path
    script: Script

    def folder(self, root: Path) -> Path:
        return root / "recordings" / f"{self.script['name']}-{timeline_digest(self.script)}"

    def recordings(self, root: Path) -> list[recording.Recording]:
        """Those that cover all expectations, from old to new."""
        files = sorted(self.folder(root).glob("*.json.gz"), key=lambda file: int(file.name.partition(".")[0]))
        return [played for played in map(recording.load, files) if covers(played, self.script)]


def play_all(scenarios: Iterable[Scenario], root: Path, jobs: int) -> int:
    """Adds a recording of each scenario, and returns the highest exit code of the plays."""
    isolation.check_machine()
    packages.install(root / "packages")
    return isolation.run_isolated(commands(scenarios, root), root / "packages", jobs)


def commands(scenarios: Iterable[Scenario], root: Path) -> Iterator[list[str]]:
    for index, scenario in enumerate(scenarios):
        if index > 0:
            wait_for_idle_cpus()
        folder = scenario.folder(root)
        number = 1 + max((int(logs.name) for logs in folder.glob("*") if logs.name.isdigit()), default=0)
        logs = folder / str(number)
        logs.mkdir(parents=True)
        (logs / "script.json").write_text(json.dumps(scenario.script))
        print(f"playing {scenario.script['name']} for {scenario.script['until']:.0f} s", flush=True)
        yield [sys.executable, __file__, str(logs), str(scenario.file.resolve().parent), str(root / "packages")]


def wait_for_idle_cpus() -> None:
    """Engines that have to wait for a CPU miss the times of a scenario."""
    for _ in range(MEASUREMENTS_MAX):
        runnable = []
        for _ in range(10 * MEASURING):
            time.sleep(0.1)
            runnable.append(int(Path("/proc/loadavg").read_text().split()[3].partition("/")[0]))
        if statistics.mean(runnable) <= 3 * (os.cpu_count() or 1):
            return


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
