"""A cluster as a value: give it docker commands and faults, let time pass, and look at it."""

from __future__ import annotations

import http.client
import json
import socket
import subprocess
import tempfile
from pathlib import Path
from types import TracebackType
from typing import Any, cast

from swarm_sim._program import Problem, program


class _Connection(http.client.HTTPConnection):
    """A connection to a socket of this machine."""

    def __init__(self, path: str) -> None:
        super().__init__("localhost")
        self._path = path

    def connect(self) -> None:
        self.sock = socket.socket(socket.AF_UNIX, socket.SOCK_STREAM)
        self.sock.connect(self._path)


class Cluster:
    """A simulated swarm whose time passes only in `run` and while commands are answered.

    `docker_host` is the value of DOCKER_HOST with which other clients drive the same cluster.
    """

    def __init__(self, managers: int = 3, workers: int = 5, *, scenario: str | Path | None = None) -> None:
        size = [str(scenario)] if scenario else ["--managers", str(managers), "--workers", str(workers)]
        self._folder = tempfile.TemporaryDirectory()
        sockets = str(Path(self._folder.name) / "s")
        command = [program(), "serve", *size, "--speed", "0", "--sockets", sockets]
        self._program = subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.PIPE, encoding="utf-8")
        assert self._program.stdout and self._program.stderr
        line = self._program.stdout.readline().strip()
        if not line:
            raise Problem(self._program.stderr.read().strip())
        self.docker_host = line.removeprefix("export DOCKER_HOST=")

    def docker(self, command: str, *, on: str | None = None, input: str | None = None) -> str:
        """Runs a docker command, on the first manager or on another host, and returns what it prints."""
        place = f"on {on} " if on else ""
        return self._control(f"{place}docker {command}", input)

    def run(self, span: str) -> None:
        """Lets time pass: `run("1m")`."""
        self._control(f"run {span}")

    def crash(self, *hosts: str) -> None:
        """Hosts lose power."""
        self._control(" ".join(["crash", *hosts]))

    def restart(self, *hosts: str) -> None:
        """Hosts are switched on again."""
        self._control(" ".join(["restart", *hosts]))

    def fault(self, fault: str) -> None:
        """Any fault of a scenario file: `fault("cut: [worker-1, all], for: 30s")`."""
        self._control(f"fault {fault}")

    def why(self, name: str) -> str:
        """Explains a task, service, node or host."""
        return self._control(f"why {name}")

    def fork(self, name: str) -> None:
        """Keeps this moment under a name."""
        self._control(f"fork {name}")

    def back(self, moment: str) -> None:
        """Returns to a kept moment, or by a time: `back("30s")`."""
        self._control(f"back {moment}")

    def save(self, file: str | Path) -> None:
        """Writes all that has happened as a scenario, which repeats it."""
        Path(file).write_text(self._control("save"), encoding="utf-8")

    def get(self, path: str) -> Any:
        """Reads from the Docker Engine API: `get("/tasks")`."""
        return json.loads(self._ask("GET", path))

    def close(self) -> None:
        """Ends the cluster."""
        self._program.terminate()
        self._program.communicate()
        self._folder.cleanup()

    def __enter__(self) -> Cluster:
        return self

    def __exit__(self, kind: type[BaseException] | None, error: BaseException | None, at: TracebackType | None) -> None:
        self.close()

    def _control(self, line: str, input: str | None = None) -> str:
        return self._ask("POST", "/simulator", line if input is None else f"{line}\n{input}")

    def _ask(self, method: str, path: str, body: str | None = None) -> str:
        connection = _Connection(self.docker_host.removeprefix("unix://"))
        try:
            connection.request(method, path, body=None if body is None else body.encode())
            answer = connection.getresponse()
            text = answer.read().decode()
        finally:
            connection.close()
        if answer.status >= 400:
            raise Problem(cast(str, json.loads(text)["message"]) if text.startswith("{") else text.strip())
        return text
