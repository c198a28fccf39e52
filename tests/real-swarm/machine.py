"""A host of a scenario: an engine that can end and start again while the host stays on."""

from __future__ import annotations

import os
import shlex
import shutil
import signal
from contextlib import suppress
from pathlib import Path

from engine import Engine
from hosts import GATEWAY
from processes import children, run
from script import HostSetup

# The folders that each host has for itself. All others are those of the machine that runs the test.
OWN_FOLDERS = ["/mnt", "/srv", "/var/lib"]
# How the device of an NFS volume begins.
EXPORT = ":"
ENGINE_SOCKET = "/var/run/docker.sock"
# An engine reports the CPUs of the real machine, so the scenario's CPUs are a generic resource with this name.
CPU_RESOURCE = "millicpus"
# The containers of a host never get more memory than this, whatever the scenario gives the host.
MEMORY_MAX = 4 << 30


class Machine(Engine):
    def __init__(self, setup: HostSetup, number: int, folder: Path, logs: Path) -> None:
        settings = {
            "registry-mirrors": [f"http://{GATEWAY}"],
            "labels": setup["engine_labels"],
            "node-generic-resources": [*setup["generic"], f"{CPU_RESOURCE}={setup['nano_cpus'] // 10**6}"],
            # This reaches the `resolv.conf` of each container, and so tells a program on which host it runs.
            "dns-opts": [f"host:{setup['name']}"],
        }
        # The number keeps the name of the link short, and the disk apart from other files.
        super().__init__(f"host{number}", folder, logs / f"{setup['name']}.log", f"{setup['address']}/32", settings)
        self.setup = setup
        self.cgroup = f"{folder.name}/{self.name}"
        self.dockerd = self.program
        self.starter = folder / f"{self.name}.starter"
        self.memory_file = folder / f"{self.name}.meminfo"
        self.engine_runs = False
        # The header `Swarm` of the engine's last answer, such as `active/manager`.
        self.swarm_state = ""

    def prepare(self, neighbours: list[str], folders: list[str]) -> None:
        """Writes the program of the host. It has routes to these addresses only."""
        os.mkfifo(self.starter)
        kibibytes = self.setup["memory_bytes"] // 1024
        self.memory_file.write_text(f"MemTotal: {kibibytes} kB\nMemFree: {kibibytes} kB\n")
        lines = [
            "set -e",
            f"echo {shlex.quote(self.setup['hostname'])} >/proc/sys/kernel/hostname",
            f"mount --bind {self.memory_file} /proc/meminfo",
            *(f"ip route add {address} dev eth0" for address in [GATEWAY, *neighbours] if address != self.address),
            "for own in /mnt /srv; do mkdir -p /var/lib/own$own; mount --bind /var/lib/own$own $own; done",
            # An export is a relative path, and so the same folder on all hosts.
            f"cd {self.disk.parent}",
            *(f"mkdir -p {shlex.quote(folder)}" for folder in folders),
            # Many engines share few CPUs. Managers keep their threads, so that their races end as they usually do.
            "export GOGC=400" if self.setup["role"] == "manager" else "export GOGC=400 GOMAXPROCS=1",
            # Each line that arrives here starts the engine again, as soon as the old one has ended.
            f"exec 3<>{self.starter}",
            f"while {shlex.join(self.dockerd)} 3<&- || true; do read -r line <&3; done",
        ]
        self.program = ["sh", "-c", "\n".join(lines)]

    def start(self) -> None:
        """Switches the host on, or starts its engine if only that has ended."""
        if not self.unshare:
            self.power_on()
        elif not self.engine_runs:
            self.starter.write_text("\n")
        self.engine_runs = True

    def unplug(self) -> None:
        """Takes much less time than `power_off`, so several hosts can fail at the same moment."""
        self.engine_runs = False
        if self.unshare:
            run("ip", "link", "set", "dev", self.name, "down")

    def end_engine(self, how: signal.Signals) -> None:
        if self.engine_runs:
            for engine in children(self._program_process()):
                with suppress(ProcessLookupError):
                    os.kill(engine, how)
        self.engine_runs = False

    def wipe_disk(self) -> None:
        for entry in self.disk.iterdir():
            shutil.rmtree(entry) if entry.is_dir() else entry.unlink()

    def limit_memory(self) -> None:
        """Makes the kernel kill a container when those of this host have used up its memory."""
        limit = str(min(self.setup["memory_bytes"], MEMORY_MAX))
        for line in Path("/proc/self/cgroup").read_text().splitlines():
            _, controllers, own = line.split(":", 2)
            if controllers == "memory":
                cgroup = Path(f"/sys/fs/cgroup/memory/{own}/{self.cgroup}")
                cgroup.mkdir(parents=True, exist_ok=True)
                (cgroup / "memory.limit_in_bytes").write_text(limit)
                return
        # With version 2 of cgroups, runc puts a relative path beside the caller's own cgroup.
        cgroup = Path(f"/sys/fs/cgroup/{Path(own).parent}/{self.cgroup}")
        cgroup.mkdir(parents=True, exist_ok=True)
        (cgroup.parent / "cgroup.subtree_control").write_text("+memory")
        (cgroup / "memory.max").write_text(limit)
