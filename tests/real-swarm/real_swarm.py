"""Starts a real swarm of five nodes in namespaces, and checks `swarm-sim doctor` against it.

SWARM_SIM=PROGRAM python3 tests/real-swarm/real_swarm.py [--list] [--jobs N] [--folder FOLDER] [CASE...]
"""

from __future__ import annotations

import argparse
import os
import shutil
import sys
import time
from pathlib import Path

import healthy_cases
import hosts
import image_cases
import independent_cases
import isolation
import node_cases
import packages
import service_cases
from case import Case
from live_doctor import Doctor
from processes import Failure
from swarm import Swarm

CASES = [*healthy_cases.CASES, *service_cases.CASES, *image_cases.CASES, *node_cases.CASES]
CASES += independent_cases.CASES
ALL = {case.name: case for case in CASES}


def play(case: Case, swarm: Swarm, program: Path, output: Path) -> bool:
    """Prints the row of a case, and returns whether it has passed."""
    began = time.monotonic()
    doctor = Doctor(program, swarm, output / case.name)
    notes, has_passed = doctor.notes, True
    try:
        case.play(swarm, doctor)
        doctor.confirms_recovery()
    except Failure as failure:
        notes.append(str(failure))
        has_passed = False
    result = "ok" if has_passed else "FAILED"
    print(f"{result:6}  {case.name:28}  {time.monotonic() - began:3.0f} s  {'; '.join(notes)}", flush=True)
    return has_passed


def play_all(names: list[str], program: Path, output: Path, state: Path) -> int:
    hosts.make_network(state)
    swarm: Swarm | None = None
    failed = []
    for name in names:
        case = ALL[name]
        if swarm is None:
            logs = output / f"logs-from-{name}"
            logs.mkdir()
            swarm = Swarm(state, logs)
            swarm.start()
        if not play(case, swarm, program, output):
            failed.append(name)
        if case.only_services and name not in failed:
            swarm.remove_services()
        else:
            swarm.remove()
            swarm = None
    if failed:
        print(f"error: these cases have failed: {' '.join(failed)}", file=sys.stderr)
    return 1 if failed else 0


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("cases", nargs="*", metavar="CASE", help="the cases to run (default: all)")
    parser.add_argument("--list", action="store_true", help="print the names of the cases")
    parser.add_argument("--jobs", type=int, default=3, help="how many swarms run side by side (default: 3)")
    default = Path(__file__).resolve().parents[2] / "target/real-swarm"
    parser.add_argument("--folder", type=Path, default=default, help="where the packages and the output go")
    # The script starts itself again inside the namespaces, with the folder for the state of the hosts.
    parser.add_argument("--inside", type=Path, help=argparse.SUPPRESS)
    arguments = parser.parse_args()
    if arguments.list:
        print("\n".join(ALL))
        return 0
    if unknown := [name for name in arguments.cases if name not in ALL]:
        parser.error(f"unknown case {unknown[0]}; the cases are {', '.join(ALL)}")
    found = shutil.which(os.environ.get("SWARM_SIM", ""))
    if not found:
        parser.error("set SWARM_SIM to the program to check")
    folder = arguments.folder.resolve()
    tools, output = folder / "packages", folder / "last-run"
    if arguments.inside:
        program = Path(found).resolve()
        isolation.furnish(arguments.inside, tools)
        return play_all(arguments.cases, program, output, arguments.inside)
    isolation.check_machine()
    packages.install(tools)
    shutil.rmtree(output, ignore_errors=True)
    output.mkdir()
    names = list(dict.fromkeys(arguments.cases or ALL))
    jobs = max(1, min(arguments.jobs, len(names)))
    shares = [names[first::jobs] for first in range(jobs)]
    commands = [[sys.executable, __file__, "--folder", str(folder), *share, "--inside"] for share in shares]
    began = time.monotonic()
    exit_code = isolation.run_isolated(commands, tools)
    print(f"{len(names)} cases took {time.monotonic() - began:.0f} s; see {output}")
    return exit_code


if __name__ == "__main__":
    try:
        sys.exit(main())
    except Failure as failure:
        print(f"error: {failure}", file=sys.stderr)
        sys.exit(2)
