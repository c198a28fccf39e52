"""Asks the simulator which expectations hold only by chance. A real swarm may miss those and still agree."""

from __future__ import annotations

import json
import os
from collections import Counter
from functools import cache
from pathlib import Path

from processes import Failure, attempt

DRAWS = 24


@cache
def failures_by_chance(file: Path) -> Counter[int]:
    """For the line of each expectation, in how many of `DRAWS` runs it fails if seed and ties are random."""
    program = os.environ.get("SWARM_SIM")
    if not program:
        raise Failure("set SWARM_SIM to the simulator, which tells ties from disagreements")
    failures: Counter[int] = Counter()
    for seed in range(1, DRAWS + 1):
        options = ["--ties", "seeded", "--seed", str(seed), "--format", "json", "--no-advice", "--no-tie-check"]
        result = attempt(program, "run", file, *options)
        if result.returncode not in (0, 1):
            raise Failure(f"the simulator cannot run {file}: {result.stderr.strip()}")
        for expectation in json.loads(result.stdout)["expectations"]:
            if expectation["verdict"] == "failed":
                failures[int(expectation["place"].rpartition(":")[2])] += 1
    return failures


def is_tie(file: Path, line: int) -> bool:
    """True if the expectation fails in some simulated runs, but not in all."""
    return 0 < failures_by_chance(file)[line] < DRAWS
