"""The network between the hosts of a scenario. It drops packets in the bridge, so that no host is told of a fault."""

from __future__ import annotations

from dataclasses import dataclass
from pathlib import Path

import hosts
from processes import run


@dataclass(frozen=True)
class Drop:
    # The number of its fault.
    fault: int
    sender: str
    receiver: str
    packets: str
    share: float

    def rule(self) -> str:
        protocol, _, port = self.packets.partition("/")
        rule = f"-A FORWARD -s {self.sender} -d {self.receiver} -p {protocol}"
        if port:
            rule += f" --dport {port}"
        if self.share < 1:
            rule += f" -m statistic --mode random --probability {self.share}"
        return f"{rule} -j DROP"


class Switch:
    def __init__(self, folder: Path, addresses: list[str], strangers: list[str], registries: list[str]) -> None:
        """`strangers` are addresses that commands name although no host has them. The switch takes and ignores them."""
        hosts.make_network(folder, "".join(f"{hosts.GATEWAY} {name}\n" for name in registries))
        Path("/proc/sys/net/bridge/bridge-nf-call-iptables").write_text("1")
        # There is no name server. Each lookup must be refused at once, or it waits for 5 s.
        Path("/proc/sys/net/ipv4/icmp_ratemask").write_text("0")
        for address in addresses:
            run("ip", "route", "add", address, "dev", hosts.BRIDGE)
        for address in strangers:
            run("ip", "address", "add", address, "dev", hosts.BRIDGE)
        self.strangers = strangers
        self.drops: list[Drop] = []
        self.apply()

    def apply(self) -> None:
        """Replaces all rules at once."""
        rules = [f"-A INPUT -d {address} -j DROP" for address in self.strangers]
        rules += [drop.rule() for drop in self.drops]
        run("xtables-nft-multi", "iptables-restore", stdin="\n".join(["*filter", *rules, "COMMIT", ""]))
