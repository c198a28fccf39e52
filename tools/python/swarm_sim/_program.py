"""The program `swarm-sim`, which comes with this package."""

from __future__ import annotations

import shutil
import subprocess
import sysconfig
from collections.abc import Sequence
from pathlib import Path


class Problem(Exception):
    """What the program refuses to do, and how to fix it."""


def program() -> str:
    """The path of the program: the one of this package, or else the one on the PATH."""
    own = shutil.which("swarm-sim", path=sysconfig.get_path("scripts"))
    found = own or shutil.which("swarm-sim")
    if found is None:
        raise Problem("the program `swarm-sim` is missing: install this package again")
    return found


def call(arguments: Sequence[str | Path]) -> str:
    """Runs the program and returns what it prints. A failed expectation is a result, not an error."""
    done = subprocess.run([program(), *map(str, arguments)], capture_output=True, encoding="utf-8", check=False)
    if done.returncode not in (0, 1):
        raise Problem(done.stderr.strip())
    return done.stdout


def settings(parameters: dict[str, object]) -> list[str]:
    """The flags that set parameters of a scenario."""
    return [word for name, value in parameters.items() for word in ("--set", f"{name}={value}")]
