"""Keeps the test apart from the machine, and removes what it leaves.

The test runs in namespaces of its own for processes, mounts and the network. When their first process ends, the kernel
ends all others and drops the mounts and links. Only an empty folder and the cgroups of containers remain to remove.
"""

from __future__ import annotations

import os
import shutil
import signal
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterable
from contextlib import suppress
from pathlib import Path

import packages
from processes import Failure, attempt, children, run

NAMESPACES = ["unshare", "--mount", "--uts", "--ipc", "--net", "--pid", "--mount-proc", "--kill-child"]
STOP_SIGNALS = (signal.SIGINT, signal.SIGTERM, signal.SIGHUP)
INTERRUPTED = 130


def check_machine() -> None:
    if os.geteuid() != 0:
        raise Failure("a real swarm needs root")
    for program in ("unshare", "nsenter", "setpriv", "mount", "ip"):
        if not shutil.which(program):
            raise Failure(f"`{program}` is missing; Debian's util-linux, mount and iproute2 have what is needed")
    if not os.access("/sys/fs/cgroup", os.W_OK):
        raise Failure("a real swarm needs to write to /sys/fs/cgroup; a container must be privileged for that")
    needs = {
        "namespaces": "true",
        "bridges": "ip link add probe type bridge",
        "veth links": "ip link add probe type veth",
        "VXLAN": "ip link add probe type vxlan id 1 dstport 4789",
    }
    for need, probe in needs.items():
        result = attempt(*NAMESPACES, *probe.split())
        if result.returncode != 0:
            raise Failure(f"a real swarm needs {need}, which this machine refuses: {result.stderr.strip()}")


def run_isolated(commands: Iterable[list[str]], tools: Path, jobs: int = sys.maxsize) -> int:
    """Runs up to `jobs` commands side by side, and returns their highest exit code.

    Each command has namespaces of its own, and gets an empty folder as its last argument.
    """
    handlers = {number: signal.signal(number, signal.default_int_handler) for number in STOP_SIGNALS}
    # With `--pdeathsig` the namespaces end even if this process is killed.
    start = ["setpriv", "--pdeathsig", "KILL", *NAMESPACES, str(tools / "usr/bin/tini-static"), "--"]
    running: dict[Path, subprocess.Popen[bytes]] = {}
    exit_codes = [0]
    try:
        for command in commands:
            folder = Path(tempfile.mkdtemp(prefix="real-swarm-"))
            words = [*start, *command, str(folder)]
            running[folder] = subprocess.Popen(words, stdin=subprocess.DEVNULL, start_new_session=True)
            exit_codes += wait_until_fewer(running, jobs)
        return max(exit_codes + wait_until_fewer(running, 1))
    except KeyboardInterrupt:
        return INTERRUPTED
    finally:
        for number in STOP_SIGNALS:
            signal.signal(number, signal.SIG_IGN)
        for folder, process in running.items():
            clean_up(folder, process)
        for number, handler in handlers.items():
            signal.signal(number, handler)


def wait_until_fewer(running: dict[Path, subprocess.Popen[bytes]], count: int) -> list[int]:
    """Removes commands as they end, until fewer than `count` run. Returns their exit codes."""
    exit_codes = []
    while len(running) >= count:
        time.sleep(0.2)
        for folder, process in list(running.items()):
            if process.poll() is not None:
                exit_codes.append(abs(process.returncode))
                clean_up(folder, process)
                del running[folder]
    return exit_codes


def clean_up(folder: Path, process: subprocess.Popen[bytes]) -> None:
    end_namespaces(process, signal.SIGTERM)
    remove_cgroups(folder.name)
    folder.rmdir()


def end_namespaces(unshare: subprocess.Popen[bytes], how: signal.Signals) -> None:
    """Ends the first process. `unshare` ends only when all others are gone."""
    while unshare.poll() is None:
        for first in children(unshare.pid):
            with suppress(ProcessLookupError):
                os.kill(first, how)
        with suppress(subprocess.TimeoutExpired):
            unshare.wait(1)


def remove_cgroups(name: str) -> None:
    for path, _, _ in os.walk("/sys/fs/cgroup", topdown=False):
        if name in Path(path).parts:
            os.rmdir(path)


def furnish(folder: Path, tools: Path) -> None:
    """Inside the namespaces: puts the folder in memory, and replaces the environment."""
    if os.getppid() != 1 or run("ip", "-oneline", "address") or any(folder.iterdir()):
        raise Failure("this is not inside new namespaces")
    run("mount", "-t", "tmpfs", "state", folder)
    # Hosts cover some folders with their own, and the tools could be below one of them.
    (folder / "tools").mkdir()
    run("mount", "--bind", tools, folder / "tools")
    # This hides the socket of the system's own Docker.
    run("mount", "-t", "tmpfs", "run", "/run")
    # No proxy, context or credentials of the user reach a command.
    os.environ.clear()
    os.environ.update(packages.environment(folder / "tools"))
    os.environ.update(HOME=str(folder), DOCKER_CONFIG=str(folder / "client"), DOCKER_HOST=f"unix://{folder}/none")
