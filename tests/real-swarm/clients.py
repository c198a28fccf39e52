"""Runs the docker commands of a timeline with docker's own client, and keeps their results."""

from __future__ import annotations

import json
import re
import shlex
import subprocess
import tempfile
import threading
import time
from contextlib import suppress
from decimal import Decimal
from pathlib import Path

from judge import LATE
from machine import CPU_RESOURCE, Machine
from processes import Failure
from recording import CommandResult
from registry import fresh_token, registries_of
from sampler import Sampler
from script import Client, Command, expected_commands
from stage import Stage
from values import newest_task

# It has the form of a join token, and the fingerprint of no swarm's certificate.
FOREIGN_TOKEN = f"SWMTKN-1-{'1' * 50}-{'2' * 25}"
CONTAINER_COMMANDS = ("container", "inspect", "kill", "logs", "restart", "rm", "stop")


def split_line(line: str) -> tuple[dict[str, str], list[str]]:
    """The variables in front of a command, and its words after `docker`."""
    words = shlex.split(line.replace("\\\n", ""))
    variables = {}
    while words[0] in ("sudo", "docker") or re.match(r"\w+=", words[0]):
        name, is_variable, value = words.pop(0).partition("=")
        if is_variable:
            variables[name] = value
    return variables, words


class Clients:
    def __init__(self, stage: Stage, sampler: Sampler, folder: Path) -> None:
        """Commands find their files in `folder`."""
        self.stage = stage
        self.sampler = sampler
        self.folder = folder
        self.results: list[CommandResult] = []
        self.tokens = {"foreign-worker-token": FOREIGN_TOKEN, "foreign-manager-token": FOREIGN_TOKEN}
        self.judged = expected_commands(stage.script)

    def run(self, client: Client) -> None:
        """As in the simulator, a command follows the last one even if that still waits for its tasks."""
        default = self.default_machine()
        for command in client["commands"]:
            machine = self.stage.machines[command["host"]] if command["host"] else default
            is_answered = threading.Event()
            threading.Thread(target=self.run_command, args=(command, machine, is_answered), daemon=True).start()
            is_answered.wait()

    def default_machine(self) -> Machine:
        machines = list(self.stage.machines.values())
        running = [machine for machine in machines if machine.engine_runs]
        managers = [machine for machine in running if machine.swarm_state == "active/manager"]
        starting = [machine for machine in running if machine.setup["role"] == "manager"]
        return (managers or starting or running or machines)[0]

    def run_command(self, command: Command, machine: Machine, is_answered: threading.Event) -> None:
        result = CommandResult(
            id=command["id"],
            host=machine.setup["name"],
            line=command["line"],
            began=self.sampler.now(),
            ended=None,
            exit_code=None,
            output="",
        )
        if self.is_detached(command):
            result["is_detached"] = True
        self.results.append(result)
        try:
            process = self.start_client(command, machine)
            assert process.stdin and process.stdout
            with suppress(BrokenPipeError), process.stdin:
                process.stdin.write(command["input"])
            for line in process.stdout:
                result["output"] += line
                if command["waits"]:
                    is_answered.set()
            result["exit_code"] = process.wait()
            result["ended"] = self.sampler.now()
        finally:
            is_answered.set()

    def start_client(self, command: Command, machine: Machine) -> subprocess.Popen[str]:
        variables, words = split_line(command["line"])
        if words[0] == "swarm":
            self.read_tokens()
        if words[:2] == ["swarm", "join"]:
            self.wait_for_tokens()
        words = self.with_real_names(with_generic_cpus([with_shared_folder(word) for word in words]))
        if self.is_detached(command):
            words.insert(2, "--detach")
        settings = Path(tempfile.mkdtemp(dir=self.stage.folder))
        logins = {registry: {"auth": fresh_token()} for registry in registries_of(self.stage.script)}
        (settings / "config.json").write_text(json.dumps({"auths": logins}))
        return subprocess.Popen(
            ["docker", *words],
            env={**variables, **machine.environment, "DOCKER_CONFIG": str(settings), "GOGC": "400"},
            cwd=self.folder,
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
        )

    def is_detached(self, command: Command) -> bool:
        """A waiting client polls five times a second and changes nothing, so it waits only for an expectation."""
        return command["waits"] and command["id"] not in self.judged

    def wait_for_tokens(self) -> None:
        """An earlier `swarm init` may still be under way."""
        deadline = self.sampler.now() + LATE
        while "worker-token" not in self.tokens and self.sampler.now() < deadline:
            time.sleep(0.1)
            self.read_tokens()

    def read_tokens(self) -> None:
        leader = self.sampler.state["leader"]
        machine = self.stage.machines[leader] if leader else self.default_machine()
        with suppress(Failure):
            for role, token in machine.get("/swarm", limit=1)["JoinTokens"].items():
                name = f"{role.lower()}-token"
                if self.tokens.get(name, token) != token:
                    self.tokens[f"old-{name}"] = self.tokens[name]
                self.tokens[name] = token

    def with_real_names(self, words: list[str]) -> list[str]:
        """Replaces the names that only scenarios have: those of tokens, addresses, node objects and containers."""
        if words[0] == "swarm":
            return [self.with_token_or_address(word) for word in words]
        if words[0] in CONTAINER_COMMANDS:
            tasks = [newest_task(self.sampler.state["store"], word) for word in words]
            return [(task and task["container"]) or word for task, word in zip(tasks, words, strict=True)]
        return [re.sub(r"([\w.-]+)#(\d+)", self.node_id, word) for word in words]

    def with_token_or_address(self, word: str) -> str:
        flag, equals, value = word.rpartition("=")
        host, colon, port = value.partition(":")
        if host in self.stage.machines and host not in ("manager", "worker"):
            value = self.stage.machines[host].address + colon + port
        return flag + equals + self.tokens.get(value, value)

    def node_id(self, name: re.Match[str]) -> str:
        ids: dict[str, None] = {}
        for sample in list(self.sampler.samples):
            ids.update({node["id"]: None for node in sample["state"]["store"]["nodes"] if node["host"] == name[1]})
        return dict(enumerate(ids, 1)).get(int(name[2]), name[0])


def with_shared_folder(word: str) -> str:
    """Turns the options of an NFS volume into those that bind a folder, which all hosts share."""
    if not re.search(r"(^|opt=)(type=nfs\b|o=)", word):
        return word
    return re.sub(r"\baddr=[^,\"]*", "bind", re.sub(r"\btype=nfs\b", "type=none", word))


def with_generic_cpus(words: list[str]) -> list[str]:
    """Turns reserved CPUs into the generic resource that stands for them."""
    changed: list[str] = []
    remaining = iter(words)
    for word in remaining:
        flag, _, value = word.partition("=")
        if flag == "--reserve-cpu":
            word = f"--generic-resource={CPU_RESOURCE}={int(Decimal(value or next(remaining)) * 1000)}"
        changed.append(word)
    return changed
