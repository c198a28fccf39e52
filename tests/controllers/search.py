"""Searches each controller in this folder with its bug and with its repair, at the defaults of `swarm-sim storm`.

Usage: search.py [NAME...]. It needs `swarm-sim` and `docker` on the PATH, and the Python package `docker`.
"""

import json
import shlex
import subprocess
import sys
import tempfile
import time
from pathlib import Path

HERE = Path(__file__).resolve().parent
EXAMPLE = HERE.parent.parent / "examples" / "controller"


def controllers() -> dict[str, tuple[Path, str, str]]:
    """For each name: the scenario, the command with the bug, and the repaired one."""
    scripts = [shlex.join(["sh", str(EXAMPLE / name)]) for name in ["rotate.sh", "repaired.sh"]]
    found = {"rotate": (EXAMPLE / "nightly.yaml", scripts[0], scripts[1])}
    for scenario in sorted(HERE.glob("*.yaml")):
        script = scenario.with_suffix(".sh")
        words = ["sh", str(script)] if script.exists() else [sys.executable, str(scenario.with_suffix(".py"))]
        found[scenario.stem] = (scenario, shlex.join([*words, "buggy"]), shlex.join([*words, "repaired"]))
    return found


def call(*arguments: str | Path) -> subprocess.CompletedProcess[str]:
    """Runs the program. Its errors go to the terminal."""
    return subprocess.run(["swarm-sim", *arguments], stdout=subprocess.PIPE, encoding="utf-8", check=False)


def problems_of(name: str, scenario: Path, buggy: str, repaired: str, folder: str) -> list[str]:
    """What is wrong with the searches of one controller."""
    with_bug, with_repair = (["--controller", f"{name}={command}"] for command in [buggy, repaired])
    storm: list[str | Path] = ["storm", scenario, "--format", "json", "--out", folder]
    findings = json.loads(call(*storm, *with_bug).stdout)["findings"]
    if not findings:
        return ["the bug is not found"]
    print(f"{name}: {'; '.join(findings[0]['faults'])}", flush=True)
    exits = [call("test", findings[0]["scenario"], *option).returncode for option in [with_bug, with_repair]]
    began = time.monotonic()
    answer = json.loads(call(*storm, *with_repair).stdout)
    print(f"  repaired, after {time.monotonic() - began:.0f} s: {answer['verdict']}", flush=True)
    checks = {
        "it takes more than two faults": len(findings[0]["faults"]) <= 2,
        "the counterexample is no regression test": exits == [1, 0],
        "the repaired one fails": answer["passed"],
        "something was not tested": not answer["untested"],
    }
    return [problem for problem, holds in checks.items() if not holds]


def main() -> int:
    """Returns the exit code."""
    known, problems = controllers(), []
    for name in sys.argv[1:] or known:
        with tempfile.TemporaryDirectory() as folder:
            problems += [f"{name}: {problem}" for problem in problems_of(name, *known[name], folder)]
    for problem in problems:
        print(f"error: {problem}", file=sys.stderr)
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())
