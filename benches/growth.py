"""Runs each load at one size and at ten times that, and fails if that costs more than twelve times as much.

python3 benches/growth.py PROGRAM [--scale N] [--time] [LOAD...]

Valgrind counts the instructions, which do not depend on the load of the machine. With --time, processor time takes
their place, which is quicker for large sizes. Memory is the peak resident set size of a run without Valgrind.
"""

from __future__ import annotations

import argparse
import json
import os
import subprocess
import sys
import tempfile
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from goals import company

FACTOR = 10
# What the work may cost beyond its own growth.
SLACK = 1.2
# Small runs are repeated, and large ones are not, which would hide how they grow.
ONE_RUN = ["--no-advice", "--no-tie-check"]

Json = dict[str, Any]
# The files of a command by name, and its arguments.
Command = tuple[dict[str, Any], list[str]]


@dataclass(frozen=True)
class Load:
    name: str
    size: int
    command: Callable[[int], Command]
    # 2 where the work of the real system grows with the square of the size.
    power: int = 1
    slack: float = SLACK


def scenario(timeline: list[Json], workers: int = 5, **keys: Any) -> Json:
    cluster = {"managers": 3, "workers": workers, "settings": {"ties": "by-id"}}
    return {"name": "growth", "cluster": cluster, "timeline": timeline, **keys}


def docker(line: str | list[str], at: float = 0) -> Json:
    return {"at": f"{round(at * 1000)}ms", "docker": line}


def traffic(to: str, rate: int, seconds: int, name: str = "users", **keys: Any) -> Json:
    source = {"name": name, "to": to, "through": ["worker-1"], "rate": f"{rate}/s", "for": f"{seconds}s", **keys}
    return {"at": "20s", "traffic": source}


def run(file: Json, *more: str) -> Command:
    return {"s.yaml": file}, ["run", "s.yaml", *ONE_RUN, *more]


def nodes(count: int) -> Command:
    crash = {"at": "20s", "fault": {"crash": "worker-1"}}
    return run(scenario([docker("service create -d --name agent --mode global app"), crash], count))


def failures(count: int) -> Command:
    """Each of eight hosts fails every day, under a service with users."""
    users = {"at": "20s", "traffic": {"name": "users", "to": "web:80", "through": "all", "check": {}, "rate": "1/s"}}
    timeline = [docker("service create --name web --replicas 2 -p 80:80 app"), users]
    process = {"fault": {"crash": "all"}, "between": "23h", "repair": "1h"}
    return run(scenario(timeline, failures=[process], until=f"{count // 8}d"))


def nodes_on_a_network(count: int) -> Command:
    network = "network create -d overlay --subnet 10.8.0.0/16 net"
    return run(scenario([docker([network, "service create --name agent --network net --mode global app"])], count))


def services(count: int) -> Command:
    return run(scenario([docker(f"service create --name s{n} --replicas 2 app") for n in range(count)]))


def replicas(count: int) -> Command:
    create = docker(f"service create --name web --replicas {count} --update-parallelism {count // 10} app:1")
    return run(scenario([create, docker("service update --image app:2 web", 20)], 20, until="90s"))


def completions(count: int) -> Command:
    create = docker(f"service create -d --name job --mode replicated-job --replicas {count} --max-concurrent 5 batch")
    return run(scenario([create], images={"batch": {"exit": {"code": 0, "after": "1s"}}}, until=f"{count}s"))


def networks(count: int) -> Command:
    lines = ("network create -d overlay n{0}", "service create -d --name s{0} --network n{0} app")
    return run(scenario([docker([line.format(n) for line in lines], n / 10) for n in range(count)]))


def timeline_entries(count: int) -> Command:
    def entry(number: int) -> Json:
        at = 10 + 10 * number
        fault = {"at": f"{at}s", "fault": {"cut": ["worker-1", "manager-1"], "for": "1s"}}
        return [docker(f"service scale web={2 + number % 2}", at), fault, docker("node ls", at)][number % 3]

    return run(scenario([docker("service create --name web app"), *map(entry, range(count))]))


def expectations(count: int) -> Command:
    expect = [{"at": f"{10_000 + 10 * n}ms", "service": "web", "running": 3} for n in range(count)]
    return run(scenario([docker("service create --name web --replicas 3 app")], expect=expect))


def crash_loop(seconds: int) -> Json:
    timeline = [docker("service create -d --name web -p 80:80 app"), traffic("web:80", 1, seconds)]
    return scenario(timeline, images={"app": {"exit": {"code": 1, "after": "1s"}}})


def releases(count: int) -> Json:
    """Each release of the only replica costs requests, so each is a cause to check."""
    updates = [docker(f"service update -d --image app:{n + 1} web", 30 + 60 * n) for n in range(count)]
    create = docker("service create -d --name web -p 80:80 app:0")
    return scenario([create, traffic("web:80", 2, 60 * count), *updates])


def suite(count: int) -> Command:
    """A folder of scenarios that share one base."""
    files: Json = {"base.yaml": scenario([docker("service create --name web --replicas 5 app")])}
    for number in range(count):
        crash = {"at": f"{10 + number % 10}s", "fault": {"crash": f"worker-{1 + number % 5}"}}
        expect = {"at": "60s", "service": "web", "per": "node", "alive": {"max": 2}}
        files[f"s{number}.yaml"] = {"extends": "base.yaml", "timeline": [crash], "expect": [expect]}
    return files, ["test", ".", "--format", "junit"]


def requests(count: int) -> Command:
    crash = {"at": "25s", "fault": {"crash": "worker-2"}}
    create = docker("service create --name web --replicas 8 -p 80:80 app")
    return run(scenario([create, traffic("web:80", count // 20, 20), crash]))


def routes(count: int) -> Command:
    flags = "--providers.swarm --providers.swarm.exposedByDefault=false --entrypoints.web.address=:80"
    proxy = f"service create -d --name proxy --network edge --constraint node.role==manager -p 80:80 traefik:3 {flags}"
    labels = "-l traefik.enable=true -l traefik.http.services.s{0}.loadbalancer.server.port=80"
    rule = "-l 'traefik.http.routers.s{0}.rule=Host(`s{0}.example`)'"
    create = f"service create -d --name s{{0}} --network edge {labels} {rule} app"
    lines = ["network create -d overlay --subnet 10.8.0.0/16 edge", proxy, *map(create.format, range(count))]
    timeline = [docker(lines), traffic("proxy:80", 20, 60, host="s0.example")]
    return run(scenario(timeline, images={"traefik": {"proxy": "traefik"}}))


def stack_keys(count: int) -> Command:
    table = "".join(f"      KEY_{n}: value\n" for n in range(count))
    merged = "".join(f"  BASE_{n}: value\n" for n in range(count))
    stack = f"x-base: &base\n{merged}services:\n  web:\n    image: app\n    environment:\n      <<: *base\n{table}"
    files, arguments = run(scenario([docker("stack deploy -c stack.yml shop")]))
    return {**files, "stack.yml": stack}, arguments


def stack(count: int, version: int) -> Json:
    def service(number: int) -> Json:
        deploy = {"replicas": 2, "resources": {"reservations": {"cpus": "0.4"}}}
        return {"image": f"shop/app{number}:{version}", "deploy": deploy}

    subnet = {"ipam": {"config": [{"subnet": "10.8.0.0/16"}]}}
    return {"services": {f"app{n}": service(n) for n in range(count)}, "networks": {"default": subnet}}


def plan(count: int) -> Command:
    files = {"old.yml": stack(count, 1), "new.yml": stack(count, 2)}
    return files, ["plan", "-c", "new.yml", "--was", "old.yml", "--stack", "shop", "--workers", "50"]


def dumped_nodes(workers: int = 5) -> tuple[list[str], list[Json]]:
    names = [f"{role}-{n}" for role, many in [("manager", 3), ("worker", workers)] for n in range(1, many + 1)]
    objects: list[Json] = []
    for name in names:
        spec = {"Role": name.split("-")[0], "Availability": "active"}
        objects.append({"ID": name, "Spec": spec, "Description": {"Hostname": name}, "Status": {"State": "ready"}})
    return names, objects


def plan_on_a_dump(count: int) -> Command:
    """Published replicas are updated one by one. The dump has five tasks of each."""
    names, objects = dumped_nodes()
    labels = {"com.docker.stack.namespace": "shop"}
    task = {"ContainerSpec": {"Image": "app:1", "Labels": labels}}
    ports = {"Ports": [{"TargetPort": 80, "PublishedPort": 80}]}
    spec = {"Name": "shop_web", "Labels": labels, "Mode": {"Replicated": {"Replicas": count}}, "EndpointSpec": ports}
    objects.append({"ID": "web", "Spec": {**spec, "TaskTemplate": task}})
    for slot in range(1, count + 1):
        for state in ["running", *["shutdown"] * 4]:
            place = {"ServiceID": "web", "NodeID": names[slot % len(names)], "Slot": slot}
            objects.append({**place, "Spec": task, "DesiredState": state, "Status": {"State": state}})
    new = {"services": {"web": {"image": "app:2", "ports": ["80:80"], "deploy": {"replicas": count}}}}
    return {"dump.json": objects, "new.yml": new}, ["plan", "-c", "new.yml", "--cluster", "dump.json"]


def dumped_services(count: int, broken_every: int = 0, workers: int = 5) -> list[Json]:
    """Services of two replicas. No node meets the constraint of the broken ones."""
    names, objects = dumped_nodes(workers)
    for number in range(count):
        name, is_broken = f"s{number}", broken_every and number % broken_every == 0
        task: Json = {"ContainerSpec": {"Image": f"app{number}:1"}}
        if is_broken:
            task["Placement"] = {"Constraints": [f"node.labels.{name}==true"]}
        objects.append(
            {"ID": name, "Spec": {"Name": name, "TaskTemplate": task, "Mode": {"Replicated": {"Replicas": 2}}}}
        )
        for slot in (1, 2):
            status = {"State": "pending", "Err": "no suitable node"} if is_broken else {"State": "running"}
            state = {"DesiredState": "running", "Status": status}
            node = "" if is_broken else names[(2 * number + slot) % len(names)]
            objects.append({"ServiceID": name, "NodeID": node, "Slot": slot, "Spec": task, **state})
    return objects


def audit_of_growing_cluster(count: int) -> Command:
    """Twice as many nodes as `count`, and four times as many services. More nodes also mean more events to try."""
    return {"dump.json": dumped_services(4 * count, workers=2 * count - 3)}, ["audit", "dump.json"]


def plan_beside_services(count: int) -> Command:
    files = {"dump.json": dumped_services(count), "new.yml": stack(3, 1)}
    return files, ["plan", "-c", "new.yml", "--stack", "shop", "--cluster", "dump.json"]


def shell(count: int) -> Command:
    start = ["docker swarm init", "docker service create -d --name web -p 80:80 nginx"]
    lines = ["docker service scale web=3", "docker service ps web", "curl localhost", "docker service scale web=2"]
    return {"stdin": "\n".join(start + lines * (count // len(lines))) + "\n"}, ["shell"]


def beside_kubernetes(count: int) -> Command:
    timeline = [docker(f"service create -d --name s{n} --replicas 3 app") for n in range(count)]
    crash = {"at": "20s", "fault": {"crash": "worker-1"}}
    return run(scenario([*timeline, crash], 40), "--also", "kubernetes")


def storm(count: int) -> Command:
    return {"stack.yml": stack(count, 1)}, ["storm", "stack.yml", "--cpus", "64", "--runs", "20"]


def of_company(load: Callable[[int, int], Json], command: str) -> Callable[[int], Command]:
    """40 services on 15 nodes for each unit of size."""
    return lambda scale: (company.files(load, scale), command.split())


LOADS = [
    Load("nodes", 100, nodes),
    Load("nodes-on-a-network", 15, nodes_on_a_network, power=2),
    Load("services", 60, services),
    Load("replicas", 200, replicas),
    Load("completions", 300, completions),
    Load("networks", 40, networks),
    Load("timeline-entries", 100, timeline_entries),
    Load("failures", 48, failures),
    Load("expectations", 300, expectations),
    Load("crash-loop", 400, lambda seconds: run(crash_loop(seconds))),
    Load("requests", 20_000, requests),
    Load("routes", 30, routes),
    Load("stack-keys", 400, stack_keys),
    Load("why", 400, lambda seconds: ({"s.yaml": crash_loop(seconds)}, ["why", "s.yaml", "web", *ONE_RUN])),
    Load("report", 200, lambda seconds: run(crash_loop(seconds), "--report", "report", "--force")),
    Load("releases", 6, lambda count: run(releases(count))),
    Load("report-of-releases", 10, lambda count: run(releases(count), "--report", "report", "--force")),
    Load("plan", 3, plan),
    Load("plan-on-a-dump", 20, plan_on_a_dump),
    Load("plan-beside-services", 50, plan_beside_services),
    Load("audit", 5, lambda count: ({"dump.json": dumped_services(count)}, ["audit", "dump.json"])),
    Load("audit-of-more-nodes", 5, audit_of_growing_cluster, slack=3),
    Load("doctor", 20, lambda count: ({"dump.json": dumped_services(count, 10)}, ["doctor", "dump.json"])),
    Load("suite", 100, suite),
    Load("shell", 100, shell),
    Load("size", 5, lambda count: ({"stack.yml": stack(count, 1)}, ["size", "stack.yml"])),
    Load("kubernetes", 30, beside_kubernetes),
    Load("storm", 5, storm),
    Load("site-run", 1, of_company(company.site, "run scenario.yaml"), slack=2.5),
    Load("site-survive", 1, of_company(company.site, "survive stack.yml"), slack=2.5),
    Load("chain-run", 1, of_company(company.chain, "run scenario.yaml"), slack=2.5),
    Load("chain-survive", 1, of_company(company.chain, "survive stack.yml"), slack=2.5),
]


def execute(words: list[str], folder: Path) -> tuple[float, int]:
    """The processor time and the peak memory of a command."""
    (folder / "stdin").touch()
    with (folder / "errors").open("w+") as errors, (folder / "stdin").open() as stdin:
        environment = {**os.environ, "RAYON_NUM_THREADS": "1"}
        process = subprocess.Popen(
            words, cwd=folder, env=environment, stdin=stdin, stdout=subprocess.DEVNULL, stderr=errors
        )
        _, status, usage = os.wait4(process.pid, 0)
        process.returncode = os.waitstatus_to_exitcode(status)
        # 1 is a verdict, such as a finding of an audit.
        if process.returncode not in (0, 1):
            errors.seek(0)
            raise RuntimeError(f"{' '.join(words)} ended with {process.returncode}:\n{errors.read()}")
    return usage.ru_utime + usage.ru_stime, usage.ru_maxrss


def write(load: Load, size: int, folder: Path) -> list[str]:
    """Writes the files of a load, and returns its arguments."""
    files, arguments = load.command(size)
    for name, content in files.items():
        (folder / name).write_text(content if isinstance(content, str) else json.dumps(content, indent=1))
    return arguments


def measure(program: Path, load: Load, size: int, by_time: bool) -> tuple[float, int]:
    """Instructions in millions or seconds, and memory in KiB."""
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        words = [str(program), *write(load, size, folder)]
        seconds, memory = execute(words, folder)
        if by_time:
            return seconds, memory
        execute(["valgrind", "--tool=cachegrind", "--cache-sim=no", "--cachegrind-out-file=counts", *words], folder)
        summary = (folder / "counts").read_text().rpartition("summary:")[2]
        return int(summary) / 1e6, memory


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("program", type=Path)
    parser.add_argument("loads", nargs="*", metavar="LOAD")
    parser.add_argument("--scale", type=int, default=1, help="multiply all sizes by this")
    parser.add_argument("--time", action="store_true", help="measure processor time instead of instructions")
    arguments = parser.parse_intermixed_args()
    if unknown := set(arguments.loads) - {load.name for load in LOADS}:
        parser.error(f"unknown loads: {', '.join(sorted(unknown))}")
    loads = [load for load in LOADS if load.name in arguments.loads or not arguments.loads]

    def row(load: Load) -> tuple[str, bool]:
        size = load.size * arguments.scale
        (cost, memory), (more, more_memory) = (
            measure(arguments.program.resolve(), load, one, arguments.time) for one in (size, FACTOR * size)
        )
        limit = load.slack * FACTOR**load.power
        passes = max(more / cost, more_memory / memory) <= limit
        figures = f"{more:12.2f} {more / cost:7.1f} {more_memory / 1024:7.0f} {more_memory / memory:7.1f} {limit:7.0f}"
        return f"{load.name:20} {FACTOR * size:8} {figures}{'' if passes else '  FAILED'}", passes

    unit = "seconds" if arguments.time else "M instr."
    print(f"{'load':20} {'size':>8} {unit:>12} {'growth':>7} {'MB':>7} {'growth':>7} {'limit':>7}")
    passed = True
    with ThreadPoolExecutor(os.cpu_count()) as pool:
        for line, passes in pool.map(row, loads):
            print(line, flush=True)
            passed &= passes
    return 0 if passed else 1


if __name__ == "__main__":
    sys.exit(main())
