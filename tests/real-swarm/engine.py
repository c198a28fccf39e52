"""A host with Docker Engine, and the two ways to talk to it: docker's client to change, and the API to poll."""

from __future__ import annotations

import json
import os
import shlex
import socket
from http.client import HTTPConnection, HTTPException, HTTPMessage
from pathlib import Path
from typing import Any, NamedTuple

from hosts import SUBNET, Host
from processes import Failure, run

Json = dict[str, Any]


class Answer(NamedTuple):
    headers: HTTPMessage
    body: str


class Engine(Host):
    def __init__(self, name: str, folder: Path, log: Path, interface: str = "", more: Json | None = None) -> None:
        """`more` has further keys of the engine's configuration."""
        self.socket = folder / f"{name}.sock"
        self.environment = {**os.environ, "DOCKER_HOST": f"unix://{self.socket}"}
        config = folder / f"{name}.json"
        settings = {
            "hosts": [f"unix://{self.socket}"],
            "insecure-registries": [SUBNET],
            # A relative path keeps containers within the limits of the caller's cgroup.
            "cgroup-parent": f"{folder.name}/{name}",
            "exec-opts": ["native.cgroupdriver=cgroupfs"],
        }
        config.write_text(json.dumps(settings | (more or {})))
        super().__init__(name, folder, log, ["dockerd", "--config-file", str(config)], interface)

    def docker(self, line: str, stdin: str = "") -> str:
        return run("docker", *shlex.split(line), env=self.environment, stdin=stdin)

    def sees_no_leader(self) -> bool:
        """True if the manager answers questions about itself, but none about the swarm."""
        self.get("/version")
        try:
            self.get("/nodes")
        except Failure:
            return True
        return False

    def get(self, path: str, limit: float = 10) -> Any:
        return json.loads(self.request("GET", path, limit).body)

    def request(self, method: str, path: str, limit: float = 10) -> Answer:
        """The answer to a request that must succeed."""
        connection = HTTPConnection(self.name)
        try:
            connection.sock = socket.socket(socket.AF_UNIX)
            connection.sock.settimeout(limit)
            connection.sock.connect(str(self.socket))
            connection.request(method, path)
            response = connection.getresponse()
            body = response.read().decode()
        except (OSError, HTTPException) as error:
            raise Failure(f"the engine of {self.name} does not answer: {error}") from None
        finally:
            connection.close()
        if response.status >= 300:
            raise Failure(f"{self.name} answers {path} with {body.strip()}")
        return Answer(response.headers, body)
