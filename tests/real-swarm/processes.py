"""Runs commands, and waits for states."""

from __future__ import annotations

import shlex
import subprocess
import time
from collections.abc import Callable, Mapping
from contextlib import suppress
from pathlib import Path

# Seconds after which a state is taken not to come. It is generous, since the machine may be busy.
PATIENCE = 120


class Failure(Exception):
    """A command has failed, or a state is not the expected one."""


def attempt(
    *command: str | Path,
    env: Mapping[str, str] | None = None,
    cwd: Path | None = None,
    stdin: str = "",
    limit: float = PATIENCE,
) -> subprocess.CompletedProcess[str]:
    """Runs a command, whatever its exit code, and fails only if it does not end."""
    try:
        return subprocess.run(command, env=env, cwd=cwd, input=stdin, timeout=limit, capture_output=True, text=True)
    except subprocess.TimeoutExpired:
        raise Failure(f"`{shlex.join(map(str, command))}` has not ended after {limit:.0f} s") from None
    except OSError as error:
        raise Failure(f"cannot run {command[0]}: {error.strerror}") from None


def run(
    *command: str | Path,
    env: Mapping[str, str] | None = None,
    cwd: Path | None = None,
    stdin: str = "",
    limit: float = PATIENCE,
) -> str:
    """The output of a command that must succeed."""
    result = attempt(*command, env=env, cwd=cwd, stdin=stdin, limit=limit)
    if result.returncode != 0:
        reason = (result.stderr.strip() or result.stdout.strip())[-500:]
        raise Failure(f"`{shlex.join(map(str, command))}` exits with {result.returncode}: {reason}")
    return result.stdout.strip()


def wait_until(state: str, holds: Callable[[], object], lasting: float = 0) -> None:
    """Polls until a state has held for `lasting` seconds. A poll that fails counts as no."""
    deadline = time.monotonic() + PATIENCE
    since: float | None = None
    while True:
        error = ""
        try:
            is_reached = bool(holds())
        except Failure as failure:
            is_reached, error = False, f" ({failure})"
        now = time.monotonic()
        if is_reached:
            since = since or now
            if now - since >= lasting:
                return
        elif now > deadline:
            raise Failure(f"waited in vain until {state}{error}")
        else:
            since = None
        time.sleep(0.3)


def children(parent: int) -> list[int]:
    found = []
    for status in Path("/proc").glob("[0-9]*/status"):
        # A process can end at any time.
        with suppress(OSError):
            if f"\nPPid:\t{parent}\n" in status.read_text():
                found.append(int(status.parent.name))
    return found
