"""Asks the simulator which expectations hold only by chance. A real swarm may miss those and still agree."""

from __future__ import annotations

import json
import os
import shutil
from functools import cache
from pathlib import Path

from processes import Failure, attempt

DRAWS = 24


def is_tie(file: Path, line: int) -> bool:
    """True if the expectation fails in some simulated runs and holds in others, when seed and ties are random."""
    results = set()
    for seed in range(1, DRAWS + 1):
        results.add(line in failing_lines(file, seed))
        if len(results) > 1:
            return True
    return False


def simulator() -> str:
    program = shutil.which(os.environ.get("SWARM_SIM", ""))
    if not program:
        raise Failure("set SWARM_SIM to the path of swarm-sim, which tells ties from disagreements")
    return program


@cache
def failing_lines(file: Path, seed: int) -> set[int]:
    options = ["--ties", "seeded", "--seed", str(seed), "--format", "json", "--no-advice", "--no-tie-check"]
    result = attempt(simulator(), "run", file, *options)
    if result.returncode not in (0, 1):
        raise Failure(f"the simulator cannot run {file}: {result.stderr.strip()}")
    failed = [entry for entry in json.loads(result.stdout)["expectations"] if entry["verdict"] == "failed"]
    return {int(entry["place"].rpartition(":")[2]) for entry in failed}
