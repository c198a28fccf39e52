"""Measures a served swarm on Linux: `python3 benches/goals/serve.py target/release/swarm-sim`."""

import json
import socket
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable
from functools import partial
from pathlib import Path


class Server:
    """A new cluster of 3 managers and 5 workers, and one connection to it."""

    def __init__(self, program: str, folder: str) -> None:
        command = [program, "serve", "--speed", "0", "--sockets", f"{folder}/sockets"]
        self.process = subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL)
        assert self.process.stdout and self.process.stdout.readline(), "it prints its address"
        self.socket = socket.socket(socket.AF_UNIX)
        self.socket.connect(f"{folder}/sockets/manager-1.sock")
        self.answers = self.socket.makefile("rb")
        self.body = memoryview(bytearray(64 << 20))

    def ask(self, route: str, body: str = "") -> int:
        """Sends a request that must succeed, and returns the size of the answer."""
        self.socket.sendall(f"{route} HTTP/1.1\r\nHost: docker\r\nContent-Length: {len(body)}\r\n\r\n{body}".encode())
        status, size = int(self.answers.readline().split()[1]), 0
        while line := self.answers.readline().strip():
            if line.startswith(b"content-length:"):
                size = int(line.split()[1])
        self.answers.readinto(self.body[:size])
        assert status < 300, bytes(self.body[:size])
        return size

    def ctl(self, line: str) -> None:
        self.ask("POST /simulator", line)

    def create(self, replicas: int) -> None:
        task = {"ContainerSpec": {"Image": "nginx"}}
        spec = {"Name": "web", "TaskTemplate": task, "Mode": {"Replicated": {"Replicas": replicas}}}
        self.ask("POST /services/create", json.dumps(spec))

    def report(self, what: str, work: Callable[[], object]) -> None:
        began = time.monotonic()
        work()
        status = Path(f"/proc/{self.process.pid}/status").read_text()
        peak = int(status.split("VmHWM:")[1].split()[0]) * 1024 // 10**6
        print(f"{what}: {time.monotonic() - began:.2f} s, peak {peak} MB", flush=True)


def rounds(server: Server) -> None:
    def repeat(count: int) -> None:
        for _ in range(count):
            server.create(3)
            server.ctl("run 10s")
            server.ask("DELETE /services/web")
            server.ctl("run 20s")

    server.report("1 000 rounds", lambda: repeat(1_000))
    server.report("9 000 more", lambda: repeat(9_000))
    for line in ["why web.1", "back 1m", "save"]:
        server.report(f"then ctl {line}", partial(server.ctl, line))
    server.report("then the page", lambda: server.ask("GET /simulator/run"))


def year(server: Server) -> None:
    server.create(3)
    server.report("a year", lambda: server.ctl("run 8760h"))


def polling(server: Server) -> None:
    server.create(1_000)
    server.ctl("run 10m")
    for route in ["GET /_ping", "GET /tasks"]:
        size, began = server.ask(route), time.monotonic()
        for _ in range(5_000):
            server.ask(route)
        print(f"{route}, {size} bytes: {5_000 / (time.monotonic() - began):.0f} requests a second")


if __name__ == "__main__":
    for load in [polling, rounds, year]:
        with tempfile.TemporaryDirectory() as folder:
            served = Server(sys.argv[1], folder)
            try:
                load(served)
            finally:
                served.process.terminate()
                served.process.wait()
