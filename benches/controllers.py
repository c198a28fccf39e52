"""Times 100 cases of a shell controller with five ticks of three docker commands, against starting docker as often.

Usage: controllers.py PROGRAM
"""

import json
import subprocess
import sys
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

CASES, TICKS, JOBS = 100, 5, 2
COMMANDS = ["docker node ls", "docker service ls", "docker service scale --detach web=3"]
SCENARIO = """name: bench
cluster: { managers: 3, workers: 2 }
controllers: [{ name: own, on: manager-1, every: 60s, from: 30s }]
timeline: [{ at: 0s, docker: service create -d --name web --replicas 2 app }]
expect: [{ at: 300s, service: web, running: 3 }]
"""


def search(program: str) -> float:
    """The seconds of the search."""
    with tempfile.TemporaryDirectory() as folder:
        command = [program, "storm", "-", "--controller", "own=" + "; ".join(COMMANDS), "--format", "json"]
        command += ["--runs", str(CASES), "--jobs", str(JOBS), "--out", folder]
        began = time.monotonic()
        answer = json.loads(subprocess.run(command, input=SCENARIO, capture_output=True, text=True, check=True).stdout)
        seconds = time.monotonic() - began
    assert sum(level["tried"] for level in answer["tried"]) == CASES
    assert len(answer["controllers"][0]["ticks"]) == TICKS
    return seconds


def bare_clients() -> float:
    """The seconds of as many ticks whose clients only print their version."""
    tick = "; ".join(["docker --version"] * len(COMMANDS))
    began = time.monotonic()
    with ThreadPoolExecutor(JOBS) as pool:
        list(
            pool.map(lambda _: subprocess.run(tick, shell=True, capture_output=True, check=True), range(CASES * TICKS))
        )
    return time.monotonic() - began


if __name__ == "__main__":
    searched, bare = search(str(Path(sys.argv[1]).resolve())), bare_clients()
    print(
        f"{CASES} cases: {searched:.1f} s, which is {searched / bare:.2f} times the {bare:.1f} s of the clients alone"
    )
