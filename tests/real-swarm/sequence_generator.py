"""Generates a scenario of random commands and faults. The same seed always gives the same scenario.

Each step is followed by a pause in which the swarm can settle. The generator only remembers what it has asked for, so
some commands are refused, which is worth comparing too. At most one host is away at a time, and the quorum is kept.
"""

from __future__ import annotations

import json
import random
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Any, Literal

MANAGERS = ["m1", "m2", "m3"]
WORKERS = ["w1", "w2"]
HOSTS = MANAGERS + WORKERS
SERVICES = ["web", "api", "db", "cron"]
# The key of a scenario that lists the seconds at which states are compared. The loader ignores it.
CHECKPOINTS = "x-checkpoints"

# Seconds of the pause after a step. A change of leader takes longest if a manager returns from a partition, because
# TCP's retransmission timeout has grown to as much as two minutes.
AFTER_COMMAND = 20
AFTER_UPDATE = 40
AFTER_WORKER_FAULT = 40
AFTER_ELECTION = 80
AFTER_MANAGER_HEALS = 190
# A failing job restarts without end, whatever its restart policy, so it is removed after so many seconds.
FAILING_JOB_LASTS = 12

IMAGES = {
    "app:missing": {"missing": True},
    "app:crashing": {"exit": {"code": 1, "after": "1s"}},
    "app:unhealthy": {"health": {"after": "1h", "interval": "1s", "retries": 2}, "stop_code": 1},
    "app:checked": {"health": {"interval": "2s"}},
    "job:good": {"exit": {"code": 0, "after": "1s"}},
    "job:failing": {"exit": {"code": 3, "after": "3s"}},
}
GOOD_IMAGES = ["app:1", "app:2", "app:checked"]
BAD_IMAGES = ["app:missing", "app:crashing", "app:unhealthy"]
CONSTRAINTS = [
    "node.role==worker",
    "node.role==manager",
    "node.labels.zone==a",
    "node.labels.zone!=b",
    "node.hostname!=m1",
    "node.hostname==w1",
]
PORTS = ["8080:80", "8081:80", "mode=host,published=9000,target=80", "mode=host,published=8080,target=80"]
RESTART_POLICIES = [
    "--restart-condition none",
    "--restart-condition on-failure",
    "--restart-max-attempts 1",
    "--restart-max-attempts 2 --restart-delay 1s",
]
SPREAD = "spread=node.labels.zone"

Json = dict[str, Any]


@dataclass
class Service:
    is_job: bool = False
    constraints: list[str] = field(default_factory=list)


@dataclass(frozen=True)
class Absence:
    host: str
    cause: Literal["crash", "cut", "leave"]


def generate(seed: int, steps: int) -> Json:
    """A scenario with at least so many steps."""
    generator = Generator(seed)
    hosts = generator.labelled_hosts()
    while len(generator.checkpoints) < steps:
        generator.add_step()
    return {
        "name": f"sequence-{seed}",
        "cluster": {
            "managers": [hosts[name] for name in MANAGERS],
            "workers": [hosts[name] for name in WORKERS],
            "settings": {"ties": "seeded"},
        },
        "images": IMAGES,
        "timeline": generator.timeline,
        "until": f"{generator.now}s",
        CHECKPOINTS: generator.checkpoints,
    }


def file_text(scenario: Json) -> str:
    """JSON with a line for each entry of the timeline."""
    parts = []
    for key, value in scenario.items():
        text = json.dumps(value)
        if key == "timeline":
            text = "[\n" + ",\n".join(f"    {json.dumps(entry)}" for entry in value) + "\n  ]"
        parts.append(f"  {json.dumps(key)}: {text}")
    return "{\n" + ",\n".join(parts) + "\n}\n"


class Generator:
    def __init__(self, seed: int) -> None:
        self.random = random.Random(seed)
        self.now = 0
        self.timeline: list[Json] = []
        self.checkpoints: list[int] = []
        self.managers = list(MANAGERS)
        self.absence: Absence | None = None
        self.inactive_hosts: list[str] = []
        self.services: dict[str, Service] = {}
        self.stack: dict[str, Json] = {}
        # Which of "secret", "config" and "network" exist. Each is named after its kind, as in `secret1`.
        self.objects: list[str] = []
        self.broken_service: str | None = None

    def labelled_hosts(self) -> dict[str, Json]:
        hosts: dict[str, Json] = {name: {"name": name} for name in HOSTS}
        for name, zone in zip(self.random.sample(HOSTS, 3), "aab", strict=True):
            hosts[name]["labels"] = {"zone": zone}
        return hosts

    def add_step(self) -> None:
        """Some choices add nothing, because they do not fit the state."""
        if self.broken_service:
            self.repair_service(self.broken_service)
        elif len(self.services) < 2:
            self.create_service()
        else:
            weights: dict[Callable[[], None], float] = {
                self.create_service: 1.5,
                self.create_job: 0.7,
                self.update_service: 5,
                self.release_bad_image: 1.5,
                self.scale_service: 2.5,
                self.roll_back_service: 1.5,
                self.remove_service: 0.7,
                self.change_availability: 3,
                self.change_label: 1.3,
                self.change_role: 1,
                self.create_or_remove_object: 1.3,
                self.deploy_stack: 2,
                self.remove_or_return_host: 6 if self.absence else 4,
            }
            [step] = self.random.choices(list(weights), list(weights.values()))
            step()

    def create_service(self) -> None:
        name = self.new_name()
        if not name:
            return
        service = Service()
        flags = ["--mode global"] if self.chance(0.25) else self.replica_flags()
        flags += self.placement_flags(service)
        flags += self.one_of(0.6, RESTART_POLICIES)
        flags += self.one_of(0.3, [f"--publish {port}" for port in PORTS])
        flags += self.one_of(0.5, ["--update-parallelism 0", "--update-parallelism 2"])
        flags += self.one_of(0.3, ["--update-order start-first"])
        flags += self.one_of(0.3, ["--update-failure-action rollback", "--update-failure-action continue"])
        for kind in self.objects:
            flags += self.one_of(0.5, [f"--{kind} {kind}1"])
        self.services.setdefault(name, service)
        self.docker(f"service create -d --name {name} {' '.join(flags)} {self.random.choice(GOOD_IMAGES)}")

    def create_job(self) -> None:
        name = self.new_name()
        if not name or name in self.services:
            return
        service = Service(is_job=True)
        flags = ["--mode global-job"]
        if self.chance(0.6):
            flags = ["--mode replicated-job", *self.replica_flags(), *self.one_of(0.5, ["--max-concurrent 2"])]
        flags += self.placement_flags(service)
        line = f"service create -d --name {name} {' '.join(flags)}"
        if self.chance(0.2):
            self.docker(f"{line} --restart-max-attempts 1 job:failing", FAILING_JOB_LASTS)
            self.docker(f"service rm {name}")
        else:
            self.services[name] = service
            self.docker(f"{line} job:good", AFTER_UPDATE)

    def new_name(self) -> str | None:
        """Now and then the name is taken."""
        names = [name for name in SERVICES if name not in self.services or self.chance(0.05)]
        return self.random.choice(names) if names else None

    def replica_flags(self) -> list[str]:
        flags = [f"--replicas {self.random.randint(1, 5)}"]
        flags += self.one_of(0.25, ["--replicas-max-per-node 1", "--replicas-max-per-node 2"])
        return flags + self.one_of(0.3, [f"--placement-pref {SPREAD}"])

    def placement_flags(self, service: Service) -> list[str]:
        service.constraints = self.one_of(0.45, CONSTRAINTS)
        flags = [f"--constraint {constraint}" for constraint in service.constraints]
        return flags + self.one_of(0.3, ["--reserve-memory 3G", "--reserve-memory 5G"])

    def update_service(self) -> None:
        name = self.any_service()
        service = self.services[name]
        constraint = self.random.choice(CONSTRAINTS)
        choices = [
            "--force",
            "--label-add team=a",
            f"--env-add VERSION={self.random.randint(1, 3)}",
            f"--constraint-add {constraint}",
            f"--replicas {self.random.randint(1, 5)}",
            f"--replicas-max-per-node {self.random.randint(0, 2)}",
            f"--placement-pref-add {SPREAD}",
            f"--reserve-memory {self.random.choice(['0', '3G', '5G', '9G'])}",
        ]
        choices += [f"--constraint-rm {old}" for old in service.constraints]
        choices += [f"--{kind}-{self.random.choice(['add', 'add', 'rm'])} {kind}1" for kind in self.objects]
        if not service.is_job:
            choices += [
                f"--image {self.random.choice(GOOD_IMAGES)}",
                f"--publish-add {self.random.choice(PORTS)}",
                "--publish-rm 80",
                f"--restart-condition {self.random.choice(['any', 'none'])}",
                f"--update-order {self.random.choice(['start-first', 'stop-first'])}",
            ]
        flags = self.random.sample(choices, self.random.randint(1, 2))
        if f"--constraint-add {constraint}" in flags:
            service.constraints.append(constraint)
        self.docker(f"service update -d {' '.join(flags)} {name}", AFTER_UPDATE)

    def release_bad_image(self) -> None:
        name = self.any_service()
        if not self.services[name].is_job:
            self.broken_service = name
            self.docker(f"service update -d --image {self.random.choice(BAD_IMAGES)} {name}", AFTER_UPDATE)

    def repair_service(self, name: str) -> None:
        """No state settles during a crash loop, so a bad release is followed by a repair at once."""
        self.broken_service = None
        if self.chance(0.4):
            self.docker(f"service rollback -d {name}", AFTER_UPDATE)
        else:
            self.docker(f"service update -d --image {self.random.choice(GOOD_IMAGES)} {name}", AFTER_UPDATE)

    def scale_service(self) -> None:
        self.docker(f"service scale -d {self.any_service()}={self.random.randint(0, 7)}")

    def roll_back_service(self) -> None:
        self.docker(f"service rollback -d {self.any_service()}", AFTER_UPDATE)

    def remove_service(self) -> None:
        name = self.any_service()
        del self.services[name]
        self.docker(f"service rm {name}")

    def change_availability(self) -> None:
        if self.inactive_hosts and self.chance(0.55):
            host, availability = self.inactive_hosts.pop(0), "active"
        else:
            host, availability = self.random.choice(HOSTS), self.random.choice(["drain", "drain", "pause"])
            self.inactive_hosts.append(host)
        self.docker(f"node update --availability {availability} {host}")

    def change_label(self) -> None:
        flag = self.random.choice(["--label-add zone=a", "--label-add zone=b", "--label-rm zone"])
        self.docker(f"node update {flag} {self.random.choice(HOSTS)}")

    def change_role(self) -> None:
        host = self.absence.host if self.absence else self.random.choice(HOSTS)
        if host in self.managers and len(self.managers) > 2:
            self.managers.remove(host)
            self.docker(f"node demote {host}", AFTER_WORKER_FAULT)
        elif host not in self.managers and not self.absence:
            self.docker(f"node promote {host}", AFTER_WORKER_FAULT)
            self.managers.append(host)

    def create_or_remove_object(self) -> None:
        kind = self.random.choice(["secret", "config", "network"])
        if kind in self.objects:
            self.objects.remove(kind)
            self.docker(f"{kind} rm {kind}1")
            return
        self.objects.append(kind)
        if kind == "network":
            self.docker("network create -d overlay network1")
        else:
            self.docker(f"{kind} create {kind}1 -", input="content")

    def deploy_stack(self) -> None:
        name = self.random.choice("ab")
        if len(self.stack) == 2 and self.chance(0.4):
            del self.stack[name]
        else:
            self.stack[name] = {"image": self.random.choice(GOOD_IMAGES), "deploy": self.deploy_section()}
            self.services.setdefault(f"shop_{name}", Service())
        line = " ".join(["stack deploy --detach=true", *self.one_of(0.5, ["--prune"]), "-c - shop"])
        self.docker(line, AFTER_UPDATE, input=json.dumps({"version": "3.8", "services": self.stack}))

    def deploy_section(self) -> Json:
        deploy: Json = {"mode": "global"} if self.chance(0.2) else {"replicas": self.random.randint(1, 3)}
        if self.chance(0.5):
            deploy["placement"] = {"constraints": [self.random.choice(CONSTRAINTS)]}
        if self.chance(0.4):
            deploy["update_config"] = {"order": "start-first", "parallelism": 2}
        if self.chance(0.3):
            deploy["restart_policy"] = {"condition": "on-failure", "max_attempts": 2}
        return deploy

    def remove_or_return_host(self) -> None:
        if self.absence:
            self.return_host(self.absence)
            self.absence = None
            return
        host = self.random.choice(HOSTS)
        is_manager = host in self.managers
        if is_manager and len(self.managers) < 3:
            return
        pause = AFTER_ELECTION if is_manager else AFTER_WORKER_FAULT
        if not is_manager and self.chance(0.25):
            self.absence = Absence(host, "leave")
            self.docker("swarm leave", pause, on=host)
        elif self.chance(0.35):
            self.absence = Absence(host, "cut")
            self.add({"fault": {"cut": [host, "all"]}}, pause)
        else:
            self.absence = Absence(host, "crash")
            self.add({"fault": {"crash": host}}, pause)

    def return_host(self, absence: Absence) -> None:
        host = absence.host
        if absence.cause == "leave":
            self.docker(f"node rm {host}")
            self.docker(f"swarm join --token worker-token {self.client_host()}:2377", on=host)
        elif absence.cause == "cut":
            pause = AFTER_MANAGER_HEALS if host in self.managers else AFTER_WORKER_FAULT
            self.add({"fault": {"heal": [host, "all"]}}, pause)
        else:
            self.add({"fault": {"restart": host}}, AFTER_WORKER_FAULT)

    def client_host(self) -> str:
        return next(host for host in self.managers if not self.absence or host != self.absence.host)

    def any_service(self) -> str:
        return self.random.choice(list(self.services))

    def chance(self, probability: float) -> bool:
        return self.random.random() < probability

    def one_of(self, probability: float, choices: list[str]) -> list[str]:
        """With this probability a list of one choice, and otherwise an empty list."""
        return [self.random.choice(choices)] if self.chance(probability) else []

    def docker(self, line: str, pause: int = AFTER_COMMAND, **keys: str) -> None:
        self.add({"on": self.client_host(), "docker": line, **keys}, pause)

    def add(self, entry: Json, pause: int) -> None:
        self.timeline.append({"at": f"{self.now}s", **entry})
        self.now += pause
        self.checkpoints.append(self.now - 1)
