"""Plays random sequences of commands and faults on a real swarm, and compares its settled states with the simulator's.

SWARM_SIM=PROGRAM python3 tests/real-swarm/sequences.py [--steps N] [--jobs N] [--folder FOLDER] SEED...

A sequence that has a recording in the folder is only compared. The exit code is 1 if a state differs or none has
settled, and 2 if a sequence cannot be played.
"""

from __future__ import annotations

import argparse
import os
import shutil
import sys
from collections import Counter
from pathlib import Path

from plays import Scenario, play_all
from processes import Failure
from refusals import refusals
from script import ROOT, resolve
from sequence_comparison import Result, Verdict, compare_sequence
from sequence_generator import file_text, generate


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("seeds", nargs="+", type=int, metavar="SEED", help="each seed gives another sequence")
    parser.add_argument("--steps", type=int, default=14, help="the length of a sequence (default: 14)")
    parser.add_argument("--tries", type=int, default=200, help="simulations before a state differs (default: 200)")
    parser.add_argument("--jobs", type=int, default=3, help="how many swarms run side by side (default: 3)")
    parser.add_argument("--folder", type=Path, default=ROOT / "target/real-swarm", help="where all files go")
    arguments = parser.parse_args()
    if min(arguments.steps, arguments.tries, arguments.jobs) < 1:
        parser.error("--steps, --tries and --jobs must be at least 1")
    program = shutil.which(os.environ.get("SWARM_SIM", ""))
    if not program:
        parser.error("set SWARM_SIM to the program to check")
    folder = arguments.folder.resolve()
    scenarios = write_scenarios(list(dict.fromkeys(arguments.seeds)), arguments.steps, folder / "sequences")
    unplayed = [scenario for scenario in scenarios if not scenario.recordings(folder)]
    if unplayed and (exit_code := play_all(unplayed, folder, arguments.jobs)):
        return exit_code
    verdicts: Counter[Verdict] = Counter()
    for scenario in scenarios:
        results = compare_sequence(program, scenario.file, scenario.recordings(folder)[-1], arguments.tries)
        print_results(scenario.file, results)
        verdicts.update(result.verdict for result in results)
    print(f"all states: {counts_text(verdicts)}")
    has_compared = verdicts[Verdict.EQUAL] + verdicts[Verdict.TIE] > 0
    return 0 if has_compared and not verdicts[Verdict.DIFFERS] else 1


def write_scenarios(seeds: list[int], steps: int, folder: Path) -> list[Scenario]:
    folder.mkdir(parents=True, exist_ok=True)
    files = []
    for seed in seeds:
        generated = generate(seed, steps)
        file = folder / f"{generated['name']}.json"
        file.write_text(file_text(generated))
        files.append(file)
    scenarios = [Scenario(file, script) for file, script in zip(files, resolve(files), strict=True)]
    for scenario in scenarios:
        if reasons := refusals(scenario.script):
            raise Failure(f"{scenario.file} cannot be played: {'; '.join(reasons)}")
    return scenarios


def print_results(file: Path, results: list[Result]) -> None:
    print(f"{file.stem}: {counts_text(Counter(result.verdict for result in results))}", flush=True)
    for result in results:
        if result.differences:
            print(f"  closest: swarm-sim run {file} --until {result.at}s --seed {result.seed}")
        for difference in result.differences:
            print(f"    {difference.subject}: real {difference.real}, simulated {difference.simulated}")


def counts_text(verdicts: Counter[Verdict]) -> str:
    return ", ".join(f"{verdicts[verdict]} {verdict.value}" for verdict in Verdict)


if __name__ == "__main__":
    try:
        sys.exit(main())
    except Failure as failure:
        print(f"error: {failure}", file=sys.stderr)
        sys.exit(2)
