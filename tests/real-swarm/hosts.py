"""Hosts, made of namespaces and joined by a bridge without a route out, and their faults."""

from __future__ import annotations

import os
import shutil
import signal
import subprocess
from ipaddress import IPv4Interface
from pathlib import Path

from isolation import NAMESPACES, end_namespaces
from processes import children, run, wait_until

# A range that is reserved for documentation.
SUBNET = "192.0.2.0/24"
NUMBERS = {"registry": 5, "private": 6, "m1": 11, "m2": 12, "m3": 13, "w1": 21, "w2": 22}
NAMES = "".join(f"192.0.2.{number} {name} {name}.test\n" for name, number in NUMBERS.items())
BRIDGE = "switch"
# The address of the bridge, and so of the test itself.
GATEWAY = "192.0.2.1"

# A host runs this with its name, its disk and its program. A fresh /sys shows the host's own links, and gets the
# cgroup mounts of the old one. The line on standard input says that the cable is plugged in.
BOOT = """
set -e
echo "$1" >/proc/sys/kernel/hostname
mount -t tmpfs run /run
mount -t tmpfs opt /opt
mount --bind "$2" /var/lib
mkdir /run/cgroup
mount --rbind /sys/fs/cgroup /run/cgroup
mount -t sysfs sys /sys
mount --move /run/cgroup /sys/fs/cgroup
mount --make-rshared /
read -r address
ip link set lo up
ip address add "$address" dev eth0
ip link set eth0 up
shift 2
exec "$@"
"""


def address(name: str) -> str:
    return f"192.0.2.{NUMBERS[name]}"


def make_network(folder: Path, names: str = NAMES) -> None:
    """Makes the bridge, and the lines of `/etc/hosts` that all hosts know."""
    run("ip", "link", "set", "lo", "up")
    run("ip", "link", "add", BRIDGE, "up", "type", "bridge")
    run("ip", "address", "add", f"{GATEWAY}/24", "dev", BRIDGE)
    for name, text in {"hosts": f"127.0.0.1 localhost\n{names}", "resolv.conf": f"nameserver {GATEWAY}\n"}.items():
        (folder / name).write_text(text)
        run("mount", "--bind", folder / name, f"/etc/{name}")


class Host:
    """Runs one program. Its disk is a small file system in memory, which outlasts a power loss.

    A host that is not in `NUMBERS` needs an address with a prefix length, such as `10.1.0.5/32`.
    """

    def __init__(self, name: str, folder: Path, log: Path, program: list[str], interface: str = "") -> None:
        self.name = name
        self.interface = IPv4Interface(interface or f"{address(name)}/24")
        self.address = str(self.interface.ip)
        self.disk = folder / name
        self.log = log
        self.program = program
        self.unshare: subprocess.Popen[bytes] | None = None
        self.first_process = 0
        self.disk.mkdir()
        run("mount", "-t", "tmpfs", "-o", "size=400m", "disk", self.disk)

    def power_on(self) -> None:
        command = [*NAMESPACES, "tini-static", "--", "sh", "-c", BOOT, "boot", self.name, str(self.disk), *self.program]
        with self.log.open("ab") as log:
            unshare = self.unshare = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=log, stderr=log)
        wait_until(f"{self.name} has a process; see {self.log}", lambda: children(unshare.pid))
        [self.first_process] = children(unshare.pid)
        # With a fixed MAC address, the ARP caches of the others stay right after a power loss.
        peer = f"name eth0 address 02:00:{self.interface.ip.packed.hex(':')} netns {self.first_process}"
        run("ip", *f"link add name {self.name} up master {BRIDGE} type veth peer {peer}".split())
        assert unshare.stdin
        with unshare.stdin as cable:
            cable.write(f"{self.interface}\n".encode())

    def power_off(self) -> None:
        """The cable goes first, so that no other host hears a connection close."""
        if self.unshare:
            if self.unshare.poll() is None:
                run("ip", "link", "delete", "dev", self.name)
            end_namespaces(self.unshare, signal.SIGKILL)
            self.unshare = None

    def remove(self) -> None:
        self.power_off()
        run("umount", self.disk)
        self.disk.rmdir()

    def block_port(self, port: int) -> None:
        """Refuses the host's own connections to a TCP port of other hosts."""
        self.firewall(f"--insert OUTPUT -o eth0 -p tcp --dport {port} -j REJECT --reject-with tcp-reset")

    def open_port(self, port: int) -> None:
        self.firewall(f"--delete OUTPUT -o eth0 -p tcp --dport {port} -j REJECT --reject-with tcp-reset")

    def firewall(self, arguments: str) -> None:
        """Runs iptables on the host."""
        run("nsenter", f"--target={self.first_process}", "--net", "iptables", *arguments.split())

    def fill_disk(self) -> None:
        with (self.disk / "filler").open("wb") as filler:
            os.posix_fallocate(filler.fileno(), 0, shutil.disk_usage(self.disk).free)

    def free_disk(self) -> None:
        (self.disk / "filler").unlink()

    def freeze(self) -> None:
        """Stops the program. Its socket still accepts connections, and its containers run on."""
        os.kill(self._program_process(), signal.SIGSTOP)

    def thaw(self) -> None:
        os.kill(self._program_process(), signal.SIGCONT)

    def _program_process(self) -> int:
        # The first process also adopts the shims of containers.
        names = {Path(f"/proc/{child}/comm").read_text().strip(): child for child in children(self.first_process)}
        return names[self.program[0]]
