"""Plays scenarios on real Docker engines, and checks their expectations.

SWARM_SIM=PROGRAM python3 tests/real-swarm/play.py [--jobs N] [--plays N] [SCENARIO_OR_FILE...]
"""

from __future__ import annotations

import argparse
import math
import shutil
import sys
from collections import Counter
from collections.abc import Iterator
from datetime import date
from pathlib import Path

import status
import ties
from isolation import INTERRUPTED
from judge import NO_REQUESTS
from outcomes import Outcome, Status, outcome_of
from plays import Scenario, play_all
from processes import Failure
from script import LIBRARY, ROOT, resolve

REMARK_MAX = 600
# The scenarios of one day last so long together, on average.
PART_SECONDS = 1000


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    add = parser.add_argument
    add("scenarios", nargs="*", metavar="SCENARIO_OR_FILE", help="what to play (default: the whole library)")
    add("--jobs", type=int, default=4, help="how many swarms run side by side (default: 4)")
    add("--plays", type=int, default=1, help="play until all holds or there are so many recordings (default: 1)")
    add("--fresh", action="store_true", help="first delete the recordings of these scenarios")
    add("--rotate", action="store_true", help="play today's part of the library")
    add("--save", action="store_true", help="write the results of library scenarios into the repository")
    add("--folder", type=Path, default=ROOT / "target/real-swarm", help="where the packages and recordings go")
    return parser.parse_args()


def file_of(name: str) -> Path:
    for file in (Path(name), LIBRARY / f"{name}.yaml"):
        if file.is_file():
            return file
    raise Failure(f"`{name}` is neither a file nor a scenario of the library")


def part_of_day(scenarios: list[Scenario], day: date) -> list[Scenario]:
    """Deals out the scenarios that have agreed so far, longest first, so that all parts take about the same time."""
    agreeing = {name for name, row in status.rows().items() if Status(row["status"]).agrees()}
    chosen = [scenario for scenario in scenarios if scenario.file.stem in agreeing]
    chosen.sort(key=lambda scenario: -scenario.script["until"])
    parts = math.ceil(sum(scenario.script["until"] for scenario in chosen) / PART_SECONDS)
    if not parts:
        raise Failure("none of these scenarios has agreed so far")
    return chosen[day.toordinal() % parts :: parts]


def unfinished(scenarios: list[Scenario], root: Path, plays: int) -> Iterator[Scenario]:
    for scenario in scenarios:
        outcome = outcome_of(scenario, root)
        if outcome.plays < plays and outcome.can_improve():
            yield scenario


def report(scenario: Scenario, outcome: Outcome) -> None:
    summary = list(outcome.reasons)
    if outcome.plays:
        late = sum(result.needs_slack for result in outcome.holding)
        total = len(scenario.script["expectations"])
        summary.insert(0, f"{len(outcome.holding)} of {total} hold, {late} of them within the slack")
    if outcome.plays > 1:
        summary.insert(1, f"in {outcome.best_plays} of {outcome.plays} plays")
    print(f"{outcome.status:16}  {scenario.script['name']:30}  {'; '.join(summary)}")
    source = scenario.file.read_text(errors="replace").split("\n")
    for result in outcome.failing + outcome.tied + outcome.unchecked:
        line, verdict = result.expectation["line"], str(result.verdict)
        if result in outcome.tied:
            verdict += ", as in some simulated runs"
        if result.remark != NO_REQUESTS:
            print(f"    {scenario.file.name}:{line} {verdict}: {source[line - 1].strip().removeprefix('- ')}")
            print(f"        seen: {result.remark[:REMARK_MAX]}")
    if count := sum(result.remark == NO_REQUESTS for result in outcome.unchecked):
        print(f"    {count} not checked: {NO_REQUESTS}")


def exit_code(scenario: Scenario, outcome: Outcome, arguments: argparse.Namespace) -> int:
    """1 for a difference that is not known, and 2 if a scenario that was asked for has no result."""
    if outcome.status == Status.DIFFERS:
        return 0 if status.is_known_difference(scenario, outcome) else 1
    if outcome.status == Status.NOT_PLAYABLE:
        return 2 if arguments.scenarios else 0
    return 2 if outcome.status == Status.NOT_PLAYED and (arguments.plays or arguments.scenarios) else 0


def main() -> int:
    arguments = parse_arguments()
    # It is needed only after the plays, which take minutes.
    ties.simulator()
    root = arguments.folder.resolve()
    files = [file_of(name) for name in arguments.scenarios] or sorted(LIBRARY.glob("*.yaml"))
    scenarios = [Scenario(file, script) for file, script in zip(files, resolve(files), strict=True)]
    if arguments.rotate:
        scenarios = part_of_day(scenarios, date.today())
    if arguments.fresh:
        for scenario in scenarios:
            shutil.rmtree(scenario.folder(root), ignore_errors=True)
    for _ in range(arguments.plays):
        chosen = list(unfinished(scenarios, root, arguments.plays))
        if chosen and play_all(chosen, root, arguments.jobs) == INTERRUPTED:
            return INTERRUPTED
    outcomes = [outcome_of(scenario, root) for scenario in scenarios]
    for scenario, outcome in zip(scenarios, outcomes, strict=True):
        report(scenario, outcome)
    counts = Counter(outcome.status for outcome in outcomes)
    print(", ".join(f"{counts[kind]} {kind}" for kind in Status))
    if any(outcome.status == Status.DIFFERS and outcome.plays == 1 for outcome in outcomes):
        print("One play can differ by a race or on a busy machine. `--plays 3` plays it again.")
    if arguments.save:
        status.save(zip(scenarios, outcomes, strict=True))
    return max(exit_code(scenario, outcome, arguments) for scenario, outcome in zip(scenarios, outcomes, strict=True))


if __name__ == "__main__":
    try:
        sys.exit(main())
    except Failure as failure:
        print(f"error: {failure}", file=sys.stderr)
        sys.exit(2)
