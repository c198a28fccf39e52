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

from swarm_sim._program import SwarmSimError, find_program


class _UnixConnection(http.client.HTTPConnection):
    """An HTTP connection over a Unix domain socket."""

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
        command = [find_program(), "serve", *size, "--speed", "0", "--sockets", sockets]
        self._process = subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.PIPE, encoding="utf-8")
        assert self._process.stdout
        line = self._process.stdout.readline().strip()
        if not line:
            _, error = self._process.communicate()
            self._folder.cleanup()
            raise SwarmSimError(error.strip())
        self.docker_host = line.removeprefix("export DOCKER_HOST=")

    def docker(self, command: str, *, on: str | None = None, input: str | None = None) -> str:
        """Runs a docker command, on the first manager or on another host, and returns its output."""
        prefix = f"on {on} " if on else ""
        return self._control(f"{prefix}docker {command}", input)

    def run(self, span: str) -> None:
        """Advances virtual time: `run("1m")`."""
        self._control(f"run {span}")

    def crash(self, *hosts: str) -> None:
        """Cuts the power of hosts."""
        self._control(" ".join(["crash", *hosts]))

    def restart(self, *hosts: str) -> None:
        """Switches hosts on again."""
        self._control(" ".join(["restart", *hosts]))

    def fault(self, fault: str) -> None:
        """Injects any fault of a scenario file: `fault("cut: [worker-1, all], for: 30s")`."""
        self._control(f"fault {fault}")

    def why(self, name: str) -> str:
        """Explains a task, service, node or host."""
        return self._control(f"why {name}")

    def fork(self, name: str) -> None:
        """Saves a snapshot of the cluster under a name."""
        self._control(f"fork {name}")

    def back(self, moment: str) -> None:
        """Restores a snapshot, or rewinds by a duration: `back("30s")`."""
        self._control(f"back {moment}")

    def save(self, file: str | Path) -> None:
        """Writes a scenario that replays the session."""
        Path(file).write_text(self._control("save"), encoding="utf-8")

    def get(self, path: str) -> Any:
        """Reads from the Docker Engine API: `get("/tasks")`."""
        return json.loads(self._request("GET", path))

    def close(self) -> None:
        """Stops the simulator."""
        self._process.terminate()
        self._process.communicate()
        self._folder.cleanup()

    def __enter__(self) -> Cluster:
        return self

    def __exit__(self, kind: type[BaseException] | None, error: BaseException | None, at: TracebackType | None) -> None:
        self.close()

    def _control(self, line: str, input: str | None = None) -> str:
        return self._request("POST", "/simulator", line if input is None else f"{line}\n{input}")

    def _request(self, method: str, path: str, body: str | None = None) -> str:
        connection = _UnixConnection(self.docker_host.removeprefix("unix://"))
        try:
            connection.request(method, path, body=None if body is None else body.encode())
            response = connection.getresponse()
            text = response.read().decode()
        finally:
            connection.close()
        if response.status >= 400:
            is_json = response.headers.get_content_type() == "application/json"
            raise SwarmSimError(cast(str, json.loads(text)["message"]) if is_json else text.strip())
        return text
