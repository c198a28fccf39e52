"""The program `swarm-sim`, which comes with this package."""

from __future__ import annotations

import shutil
import subprocess
import sysconfig
from collections.abc import Sequence
from pathlib import Path


class SwarmSimError(Exception):
    """An error of the program or of a docker command. The message says what is wrong and how to fix it."""


Problem = SwarmSimError
"""The old name of `SwarmSimError`."""


def find_program() -> str:
    """The path of the program: the one of this package, or else the one on the PATH."""
    own = shutil.which("swarm-sim", path=sysconfig.get_path("scripts"))
    found = own or shutil.which("swarm-sim")
    if found is None:
        raise SwarmSimError("the program `swarm-sim` is missing: install this package again")
    return found


def call(arguments: Sequence[str | Path], input: str | None = None) -> subprocess.CompletedProcess[str]:
    """Runs the program. A failed expectation is a result, not an error."""
    command = [find_program(), *map(str, arguments)]
    process = subprocess.run(command, input=input, capture_output=True, encoding="utf-8", check=False)
    if process.returncode not in (0, 1):
        raise SwarmSimError(process.stderr.strip())
    return process


def set_flags(parameters: dict[str, object]) -> list[str]:
    """The flags that set parameters of a scenario."""
    return [word for name, value in parameters.items() for word in ("--set", f"{name}={value}")]
