"""Compares the CPU time of each command in two builds, on the stacks of two companies.

python3 benches/goals/company.py OLD_PROGRAM NEW_PROGRAM [--large] [WORD...]

Each has 40 services on 15 nodes, or 400 on 123. `site` has its applications behind Traefik. `chain` has no proxy: its
applications call each other in chains of four, and end at a queue with workers.
"""

from __future__ import annotations

import argparse
import json
import os
import statistics
import subprocess
import tempfile
from collections.abc import Callable
from pathlib import Path
from typing import Any

Json = dict[str, Any]

# Each command, and by how many times it is meant to be faster than in version 0.5.0.
GOALS = {
    "run scenario.yaml": 3,
    "why scenario.yaml co_app0": 3,
    "plan -c new.yml --was stack.yml": 3,
    "audit stack.yml": 2,
    "size stack.yml": 5,
    "run stack.yml --mtbf 30d": 5,
    "storm stack.yml": 8,
    "survive stack.yml": 20,
}
# A command is repeated so many times, or until the old program has taken so long.
TURNS_MAX = 5
ENOUGH_SECONDS = 10
MANAGERS = ["manager-1", "manager-2", "manager-3"]


def application(number: int, tag: int, networks: list[str], environment: Json) -> Json:
    deploy = {
        "replicas": 2,
        "resources": {"reservations": {"cpus": "0.25", "memory": "512m"}},
        "update_config": {"order": "start-first", "failure_action": "rollback"},
    }
    check = {"test": ["CMD", "wget", "-qO-", "localhost:8000"], "interval": "10s"}
    image = f"co/app{number}:{tag}"
    return {"image": image, "environment": environment, "healthcheck": check, "networks": networks, "deploy": deploy}


def pinned_store(number: int, image: str, path: str) -> Json:
    return {
        "image": image,
        "environment": {"POSTGRES_PASSWORD": "example"},
        "volumes": [f"data{number}:{path}"],
        "networks": ["inner"],
        "deploy": {"placement": {"constraints": [f"node.hostname == worker-{12 * number + 1}"]}},
    }


def site(scale: int, changed: int) -> Json:
    flags = ["--providers.swarm.exposedByDefault=false", "--providers.swarm.network=co_edge"]
    services: Json = {
        "proxy": {
            "image": "traefik:v3.6",
            "command": [*flags, "--entrypoints.web.address=:80"],
            "ports": ["80:80"],
            "volumes": ["/var/run/docker.sock:/var/run/docker.sock:ro"],
            "networks": ["edge"],
            "deploy": {"mode": "global", "placement": {"constraints": ["node.role == manager"]}},
        }
    }
    for n in range(scale):
        services[f"db{n}"] = pinned_store(n, "postgres:16.4", "/var/lib/postgresql/data")
        every_five_minutes = {"restart_policy": {"condition": "any", "delay": "5m"}}
        services[f"cron{n}"] = {"image": "alpine:3.20", "command": "sleep 20", "deploy": every_five_minutes}
    for n in range(38 * scale - 1):
        services[f"app{n}"] = application(n, 1 + (n < changed), ["edge", "inner"], {"DB_HOST": f"db{n % scale}"})
        services[f"app{n}"]["deploy"]["labels"] = [
            "traefik.enable=true",
            f"traefik.http.routers.app{n}.rule=Host(`app{n}.example`)",
            f"traefik.http.services.app{n}.loadbalancer.server.port=8000",
        ]
    return services


def chain(scale: int, changed: int) -> Json:
    services: Json = {f"queue{n}": pinned_store(n, "redis:7", "/data") for n in range(scale)}
    for n in range(39 * scale):
        is_worker = n >= 32 * scale
        needed = f"redis://queue{n % scale}:6379" if is_worker or n % 4 == 3 else f"http://app{n + 1}:8000"
        services[f"app{n}"] = application(n, 1 + (n < changed), ["inner"], {"NEXT_URL": needed})
        if not is_worker and n % 4 == 0:
            services[f"app{n}"]["ports"] = [f"{8000 + n}:8000"]
    return services


def files(load: Callable[[int, int], Json], scale: int) -> Json:
    """The stack, its next version and a scenario, by the names of their files."""
    written = {}
    subnets = {"edge": "10.40.0.0/16", "inner": "10.41.0.0/16"}
    for name, changed in [("stack.yml", 0), ("new.yml", 3)]:
        written[name] = {
            "x-swarm-sim": {"name": "co", "managers": 3, "workers": 12 * scale, "cpus": 8, "memory": "16g"},
            "networks": {name: {"ipam": {"config": [{"subnet": subnet}]}} for name, subnet in subnets.items()},
            "volumes": {f"data{n}": {} for n in range(scale)},
            "services": load(scale, changed),
        }
    targets = [{"to": "co_proxy:80", "host": f"app{n}.example"} for n in range(10 * scale)]
    if load is chain:
        targets = [{"to": f"co_app{n}:{8000 + n}"} for n in range(0, 32 * scale, 4)]
    users = {"through": MANAGERS, "rate": "10/s", "for": "210s"}
    timeline = [
        {"at": "0s", "docker": "stack deploy -c stack.yml co"},
        *({"at": "60s", "traffic": {"name": f"users{n}", **to, **users}} for n, to in enumerate(targets)),
        {"at": "90s", "fault": {"crash": "worker-2"}},
        {"at": "180s", "docker": "service update --image co/app0:2 co_app0"},
    ]
    scenario = {
        "name": "company",
        # With random ties, the crash costs requests at some sizes only, and those runs then also try causes and fixes.
        "cluster": {"managers": 3, "workers": 12 * scale, "settings": {"ties": "by-id"}},
        "images": {"traefik": {"proxy": "traefik"}},
        "timeline": timeline,
        "until": "300s",
    }
    return {**written, "scenario.yaml": scenario}


def write(folder: Path, load: Callable[[int, int], Json], scale: int) -> None:
    for name, content in files(load, scale).items():
        (folder / name).write_text(json.dumps(content, indent=2))


def measure(program: Path, command: str, load: Callable[[int, int], Json], scale: int) -> tuple[float, int]:
    """The CPU time of a command in seconds, and its peak memory in MB."""
    with tempfile.TemporaryDirectory() as folder:
        write(Path(folder), load, scale)
        words = [str(program.resolve()), *command.split()]
        process = subprocess.Popen(words, cwd=folder, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        _, status, usage = os.wait4(process.pid, 0)
        process.returncode = os.waitstatus_to_exitcode(status)
    # 1 is a verdict, such as a finding of an audit.
    if process.returncode not in (0, 1):
        raise RuntimeError(f"{command} ended with {process.returncode}")
    return usage.ru_utime + usage.ru_stime, usage.ru_maxrss // 1024


def in_turns(old: Path, new: Path, command: str, load: Callable[[int, int], Json]) -> tuple[float, float]:
    """The median CPU times of two programs on 40 services."""
    old_times: list[float] = []
    new_times: list[float] = []
    while len(old_times) < TURNS_MAX and sum(old_times) < ENOUGH_SECONDS:
        old_times.append(measure(old, command, load, 1)[0])
        new_times.append(measure(new, command, load, 1)[0])
    return statistics.median(old_times), statistics.median(new_times)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("old", type=Path)
    parser.add_argument("new", type=Path)
    parser.add_argument("--large", action="store_true", help="also run the new program on 400 services")
    parser.add_argument("words", nargs="*", help="only the rows that have all of these")
    arguments = parser.parse_intermixed_args()
    print(f"{'':40}{'old':>10}{'new':>10}{'faster':>8}{'goal':>6}")
    for load in (site, chain):
        for command, goal in GOALS.items():
            row = f"{load.__name__}: {command}"
            if not all(word in row for word in arguments.words):
                continue
            old, new = in_turns(arguments.old, arguments.new, command, load)
            figures = f"{old:8.2f} s{new:8.2f} s{old / new:8.1f}{goal:6}"
            if arguments.large:
                large, memory = measure(arguments.new, command, load, 10)
                figures += f"   400 services:{large:8.1f} s{large / new:6.0f} times{memory:6} MB"
            print(f"{row:40}{figures}", flush=True)


if __name__ == "__main__":
    main()
