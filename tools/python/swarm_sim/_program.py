"""The program `swarm-sim`, which comes with this package."""

from __future__ import annotations

import json
import os
import shutil
import subprocess
import sysconfig
from collections.abc import Iterable, Mapping, Sequence
from pathlib import Path
from typing import Any

Source = str | Path | Mapping[str, Any]
"""A scenario or a stack: a path, the name of a built-in scenario, text with a line break, or a dictionary."""

_NOT_CONSECUTIVE = "seeds must be consecutive, such as [1, 2, 3] or range(1, 4); for others, call `run` with each seed"


class SwarmSimError(Exception):
    """An error of the program or of a docker command. The message says what is wrong and how to fix it."""


Problem = SwarmSimError
"""The old name of `SwarmSimError`."""


def find_program() -> str:
    """The path of the program: the one of this package, or else the one on the PATH."""
    bundled = shutil.which("swarm-sim", path=sysconfig.get_path("scripts"))
    found = bundled or shutil.which("swarm-sim")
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


def source(file: Source) -> tuple[str, str | None]:
    """The argument and the standard input for a scenario or a stack."""
    if isinstance(file, Mapping):
        # JSON is YAML. With one value on each line, errors can point to it.
        return "-", json.dumps(file, indent=2, ensure_ascii=False, default=_plain_value) + "\n"
    is_text = isinstance(file, str) and "\n" in file and not os.path.exists(file)
    return ("-", os.fspath(file)) if is_text else (os.fspath(file), None)


def _plain_value(value: object) -> object:
    """Converts mappings, paths and the values of NumPy, which `json` does not know."""
    if isinstance(value, Mapping):
        return dict(value)
    if isinstance(value, Path):
        return str(value)
    if hasattr(value, "tolist"):
        return value.tolist()
    raise TypeError(f"a scenario cannot contain {value!r}: use text, numbers, lists and dictionaries")


def seed_range(seeds: Iterable[int] | int | str) -> str:
    """A count, a range or a list of consecutive seeds, as `--seeds` takes them."""
    if isinstance(seeds, str):
        return seeds
    if not isinstance(seeds, Iterable):
        seeds = range(seeds)
    elif not isinstance(seeds, range):
        given = sorted(seeds)
        seeds = range(given[0], given[-1] + 1) if given else range(0)
        if not given or len(given) != len(seeds) or given != list(seeds):
            raise ValueError(_NOT_CONSECUTIVE)
    if seeds.step != 1:
        raise ValueError(_NOT_CONSECUTIVE)
    return f"{seeds.start}..{seeds.stop}"
