"""A cluster as a value: give it docker commands and faults, let time pass, and look at it."""

from __future__ import annotations

import http.client
import json
import os
import re
import shlex
import shutil
import socket
import subprocess
import tempfile
import weakref
from pathlib import Path
from types import TracebackType
from typing import Any, cast
from urllib.parse import urlencode

from swarm_sim._program import Source, SwarmSimError, call, find_program, source
from swarm_sim._series import Series

_STACK_FILE = re.compile(
    r"""(?P<before>.*?\bstack\s+)(?:deploy|up|config)\b.*?\s(?:-c|--compose-file)[\s=]*"""
    r"""(?P<file>'[^']*'|"[^"]*"|[^\s'"]+)(?!\S)"""
)
_READ_SECONDS = 30
_FILES_HELP = (
    "note: the cluster gets one stack file, but no other files and no relative paths. Write `environment` instead of "
    "`env_file`, and absolute paths in bind mounts. Create secrets and configs with "
    '`docker("secret create NAME -", input=...)`, and mark them `external`. '
    "Or begin with `Cluster(scenario=STACK_FILE)`, or use the real docker client with `docker_host`"
)


class _UnixConnection(http.client.HTTPConnection):
    """An HTTP connection over a Unix domain socket."""

    def __init__(self, path: str, timeout: float | None) -> None:
        super().__init__("localhost", timeout=timeout)
        self._path = path

    def connect(self) -> None:
        self.sock = socket.socket(socket.AF_UNIX, socket.SOCK_STREAM)
        self.sock.connect(self._path)
        self.sock.settimeout(self.timeout)


class Cluster:
    """A simulated swarm whose time passes only in `run` and while commands are answered.

    `docker_host` is the value of DOCKER_HOST with which other clients drive the same cluster.
    """

    def __init__(
        self, managers: int = 3, workers: int = 5, *, scenario: Source | None = None, seed: int | None = None
    ) -> None:
        """A new cluster, or that of a scenario or a stack file."""
        if scenario and seed is not None:
            raise ValueError(f"a scenario has its own seed: write `seed: {seed}` in it, and leave out the argument")
        name, text = source(scenario or "")
        size = [name] if name else ["--managers", str(managers), "--workers", str(workers)]
        self._folder = tempfile.TemporaryDirectory()
        if seed is not None:
            # `serve` takes a seed only from a scenario. This is the one that it would use for a new cluster.
            file = Path(self._folder.name) / "session.yaml"
            cluster = f"managers: {managers}, workers: {workers}"
            file.write_text(f"name: session\nseed: {seed}\ncluster: {{ {cluster} }}\n", encoding="utf-8")
            size = [str(file)]
        sockets = str(Path(self._folder.name) / "s")
        command = [find_program(), "serve", *size, "--speed", "0", "--sockets", sockets]
        with tempfile.TemporaryFile() as piped:
            piped.write((text or "").encode())
            piped.seek(0)
            self._process = subprocess.Popen(
                command, stdin=piped, stdout=subprocess.PIPE, stderr=subprocess.PIPE, encoding="utf-8"
            )
        # A cluster that is never closed stops when Python exits.
        self._stop = weakref.finalize(self, _stop, self._process, self._folder)
        assert self._process.stdout
        line = self._process.stdout.readline().strip()
        if not line:
            _, error = self._process.communicate()
            self.close()
            raise SwarmSimError(error.strip())
        self.docker_host = shlex.split(line)[1].removeprefix("DOCKER_HOST=")
        for role, count, default in [("manager", managers, 3), ("worker", workers, 5)]:
            if scenario and count != default and count != self._count(role):
                self.close()
                raise ValueError(
                    f"a scenario has its own nodes: write `{role}s: {count}` under `cluster` in it, "
                    "or under `x-swarm-sim` in a stack file, and leave out the argument"
                )

    def docker(self, command: str, *, on: str | None = None, input: str | None = None) -> str:
        """Runs a docker command, on the first manager or on another host, and returns its output.

        The word `docker` is optional. The file of `stack deploy -c FILE` is read here, and sent as the input.
        """
        prefix = f"on {on} " if on else ""
        command = re.sub(r"^\s*docker\s+", "", command)
        stack = _STACK_FILE.match(command)
        file = stack["file"].strip("'\"") if stack else ""
        try:
            if stack and input is None and os.path.isfile(file):
                input = _read_stack(file, stack["before"])
                command = f"{command[: stack.start('file')]}-{command[stack.end('file') :]}"
            return self._control(f"{prefix}docker {command}", input)
        except SwarmSimError as error:
            if not any(map(os.path.isfile, [file, *re.split(r"""[\s=,'"]""", command)])):
                raise
            raise SwarmSimError(f"{error}\n{_FILES_HELP}") from None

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

    def traffic(self, to: str, *, name: str = "users", **keys: object) -> None:
        """Starts a source of requests, which sends while time passes: `traffic("web:80", rate="50/s", for_="5m")`.

        Keywords are the keys of `traffic` in a scenario, with `for_` and `from_`. By default, it sends ten requests a
        second for a minute, through all nodes.
        """
        entry = {"to": to, "name": name, **{key.removesuffix("_"): value for key, value in keys.items()}}
        self._control(f"traffic {shlex.quote(json.dumps(entry, ensure_ascii=False)[1:-1])}")

    def requests(self, name: str) -> dict[str, Any]:
        """All requests of a source so far, like an entry of `Run.data["traffic"]`: `requests("users")["total"]`."""
        return dict(self.get(_measures("requests", name=name)))

    def recent_requests(self, name: str, span: str) -> dict[str, Any]:
        """The requests of a source that ended in the last 1 s to 10 minutes: `recent_requests("users", "10s")`.

        The keys are `answered`, `late`, `failed`, `retried`, and `latency_p50_ns`, likewise for p90, p95, p99 and max.
        Without answers, latencies are None.
        """
        return dict(self.get(_measures("recent-requests", name=name, span=span)))

    def recent_load(self, name: str, span: str) -> dict[str, Any]:
        """The mean `queue_length` and `utilization` of a service in the last 1 s to 10 minutes.

        Utilization is from 0 to 1. It is None if no task ran, or the cluster has had no traffic.
        """
        return dict(self.get(_measures("recent-load", name=name, span=span)))

    def tasks_per(self, service: str, per: str) -> dict[str, dict[str, Any]]:
        """The tasks of a service in each group of nodes: `tasks_per("web", "zone")["az1"]["alive"]`.

        `per` is `node`, `zone` or `node.labels.KEY`. Each group has `hosts`, `running` and `alive`.
        """
        return dict(self.get(_measures("tasks-per", name=service, per=per)))

    def metrics(self) -> list[dict[str, Any]]:
        """All metrics so far, each with `name`, `labels`, `value` and `history`."""
        return list(self.get(_measures("metrics"))["metrics"])

    def impact(self) -> dict[str, dict[str, Any]]:
        """For each service, its row of the table `impact`: `impact()["web"]["availability"]`."""
        return {row["service"]: row for row in self.get(_measures("impact"))}

    def series(self, step: str | None = None) -> Series:
        """The time series, tasks and jobs so far. It replays the session, so use `recent_load` in a loop."""
        return Series(self._request("GET", _measures("series", step="" if step is None else step)))

    def why(self, name: str) -> str:
        """Explains a task, service, node or host."""
        return self._control(f"why {name}")

    def fork(self, name: str) -> None:
        """Saves a snapshot of the cluster under a name, for `back`. It does not return a copy."""
        self._control(f"fork {name}")

    def back(self, moment: str) -> None:
        """Restores a snapshot, or rewinds by a duration: `back("30s")`."""
        self._control(f"back {moment}")

    def save(self, file: str | Path) -> None:
        """Writes a scenario that replays the session."""
        _write_atomically(Path(file), self._control("save"))

    def get(self, path: str, *, on: str | None = None) -> Any:
        """Reads from the Docker Engine API of the first manager or of another host: `get("/tasks", on="manager-2")`.

        It is an error if that host is down, or if the response is a stream that does not end.
        """
        return json.loads(self._request("GET", path, on=on))

    def close(self) -> None:
        """Stops the simulator."""
        self._stop()

    def __enter__(self) -> Cluster:
        return self

    def __exit__(self, kind: type[BaseException] | None, error: BaseException | None, at: TracebackType | None) -> None:
        self.close()

    def _count(self, role: str) -> int:
        return sum(node["Spec"]["Role"] == role for node in self.get("/nodes"))

    def _control(self, line: str, input: str | None = None) -> str:
        return self._request("POST", "/simulator", line if input is None else f"{line}\n{input}")

    def _request(self, method: str, path: str, body: str | None = None, *, on: str | None = None) -> str:
        first = Path(self.docker_host.removeprefix("unix://"))
        address = first if on is None else first.parent / f"{on}.sock"
        if on is not None and address not in first.parent.iterdir():
            raise SwarmSimError(f"the cluster has no host {on}")
        # The simulator's own routes may simulate for long. A read of the engine takes no time, or never ends.
        connection = _UnixConnection(str(address), None if path.startswith("/simulator") else _READ_SECONDS)
        try:
            connection.request(method, path, None if body is None else body.encode(), {"Prefer": "wait=0"})
            response = connection.getresponse()
            text = response.read().decode()
        except TimeoutError:
            raise SwarmSimError(f"the response to {path} has not ended within {_READ_SECONDS} s") from None
        finally:
            connection.close()
        if response.status >= 400:
            is_json = response.headers.get_content_type() == "application/json"
            raise SwarmSimError(cast(str, json.loads(text)["message"]) if is_json else text.strip())
        return text


def _measures(route: str, **query: str) -> str:
    """The path of a measurement."""
    return f"/simulator/measures/{route}?{urlencode(query)}"


def _stop(process: subprocess.Popen[str], folder: tempfile.TemporaryDirectory[str]) -> None:
    """Ends a simulator, and removes the folder with its sockets."""
    if process.returncode is None:
        process.terminate()
        process.communicate()
    folder.cleanup()


def _write_atomically(path: Path, text: str) -> None:
    """Replaces a file only once its new text is complete. Links are followed, and pipes are written directly."""
    if path.exists() and not path.is_file():
        path.write_text(text, encoding="utf-8")
        return
    path = path.resolve()
    with tempfile.TemporaryDirectory(dir=path.parent) as folder:
        complete = Path(folder) / path.name
        complete.write_text(text, encoding="utf-8")
        if path.exists():
            shutil.copymode(path, complete)
        complete.replace(path)


def _read_stack(file: str, before: str) -> str:
    """The text of a stack file, if it means the same to a server, which has neither its folder nor other files.

    `before` is the command up to `deploy`, with its variables.
    """
    try:
        text = Path(file).read_text(encoding="utf-8")
    except (OSError, UnicodeError) as error:
        raise SwarmSimError(f"{file} must be readable UTF-8 text: {error}") from None
    with Cluster(managers=1, workers=0) as probe:
        as_sent = probe.docker(f"{before}config -c -", input=text)
    line = f"{before}config -c {shlex.quote(file)}".replace("$", "$$")
    scenario = {"name": "probe", "cluster": {"managers": 1}, "timeline": [{"at": "0s", "docker": line}]}
    result = json.loads(call(["run", "-", "--format", "json"], json.dumps(scenario, ensure_ascii=False)).stdout)
    if result["commands"][0]["answer"]["stdout"] != as_sent:
        raise SwarmSimError(f"{file} has paths that are relative to its folder")
    return text
