"""Runs the goals with two builds of swarm-sim in turns, and prints their median wall times and the median ratios.

python3 benches/goals/in_turns.py OLD_PROGRAM NEW_PROGRAM [WORD]
"""

from __future__ import annotations

import resource
import statistics
import subprocess
import sys
import tempfile
import time
from pathlib import Path

# Each command with its number of turns.
GOALS = {
    "run small.yaml": 301,
    "run shop": 21,
    "plan -c ../../examples/blog/docker-stack.yml --was ../../examples/blog/deployed.yml": 21,
    "sweep small.yaml --seeds 0..1000": 11,
    "run idle.yaml": 5,
    "run published.yaml": 3,
    "storm --seeds 0..100 --basic": 3,
    "run million.yaml": 3,
}


def cpu_time_of_children() -> float:
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


def seconds(program: Path, command: str) -> tuple[float, float]:
    """The wall time and the CPU time of a command."""
    here = Path(__file__).resolve().parent
    words = [here / word if word.endswith((".yaml", ".yml")) else word for word in command.split()]
    if "--basic" in words and b"--basic" not in subprocess.check_output([program, "storm", "--help"]):
        # Version 0.1.0 has only basic storms.
        words.remove("--basic")
    # A new folder each time, because a sweep would resume from its earlier results.
    with tempfile.TemporaryDirectory() as folder:
        start, cpu_start = time.perf_counter(), cpu_time_of_children()
        ended = subprocess.run([program, *words], cwd=folder, capture_output=True, check=False)
        elapsed = time.perf_counter() - start, cpu_time_of_children() - cpu_start
    # The plan finds a problem.
    if ended.returncode != (1 if words[0] == "plan" else 0):
        raise RuntimeError(f"{command} ended with {ended.returncode}:\n{ended.stderr.decode()}")
    return elapsed


def main(old: str, new: str, word: str = "") -> None:
    programs = Path(old).resolve(), Path(new).resolve()
    print(f"{'':34}{'old':>11}{'new':>11}{'wall ratio':>11}{'CPU ratio':>11}")
    for command, turns in GOALS.items():
        if word in command:
            pairs = [[seconds(program, command) for program in programs] for _ in range(turns)]
            before, after = (statistics.median(wall for wall, _ in times) for times in zip(*pairs, strict=True))
            wall, cpu = (statistics.median(second[kind] / first[kind] for first, second in pairs) for kind in (0, 1))
            print(f"{command:34.33}{before:9.4g} s{after:9.4g} s{wall:11.2f}{cpu:11.2f}", flush=True)


if __name__ == "__main__":
    main(*sys.argv[1:])
