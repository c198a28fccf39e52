"""Says why a scenario cannot be played. The resolver knows the keys that the rig lacks, and this adds its limits."""

from __future__ import annotations

import posixpath
import re
from ipaddress import IPv4Address

from clients import split_line
from hosts import GATEWAY
from images import DOCKER_HUB, parse_reference
from machine import ENGINE_SOCKET, EXPORT, OWN_FOLDERS
from script import Script

HOSTS_MAX = 12
SECONDS_MAX = 3600


def refusals(script: Script) -> list[str]:
    reasons = [*script["refusals"], *of_hosts(script), *of_images(script), *of_commands(script)]
    if script["until"] > SECONDS_MAX:
        reasons.append("it lasts longer than an hour")
    return list(dict.fromkeys(reasons))


def of_hosts(script: Script) -> list[str]:
    hosts = script["cluster"]["hosts"]
    reasons = []
    if len(hosts) > HOSTS_MAX:
        reasons.append(f"it has more than {HOSTS_MAX} hosts")
    if len({host["hostname"] for host in hosts}) < len(hosts):
        reasons.append("the player tells nodes apart by their hostnames")
    for address in [host["address"] for host in hosts] + script["strangers"]:
        if not is_usable(address.partition(":")[0]):
            reasons.append(f"no host of the rig can have the address {address}")
    for folder in script["folders"]:
        is_own = posixpath.normpath(folder).startswith(tuple(f"{own}/" for own in [*OWN_FOLDERS, EXPORT]))
        if not is_own and folder != ENGINE_SOCKET:
            reasons.append(f"containers can only mount folders below {', '.join(OWN_FOLDERS)}, and not {folder}")
    return reasons


def is_usable(text: str) -> bool:
    try:
        address = IPv4Address(text)
    except ValueError:
        return False
    is_special = address.is_loopback or address.is_link_local or address.is_multicast or address.is_unspecified
    return not is_special and text != GATEWAY


def of_images(script: Script) -> list[str]:
    reasons = []
    for image in script["images"]:
        registry = parse_reference(image["reference"]).registry
        if not re.fullmatch(r"[\w.-]+\.[a-z]+(:\d+)?", registry):
            reasons.append(f"the player's registry needs a name with a domain, and not {registry}")
        if registry == DOCKER_HUB and any(profile["private"] for profile in image["on"].values()):
            reasons.append("a private image needs the name of a registry other than Docker Hub")
    return reasons


def of_commands(script: Script) -> list[str]:
    reasons = []
    for client in script["clients"]:
        for command in client["commands"]:
            variables, words = split_line(command["line"])
            if words[0].startswith("-") or any(name.startswith(("DOCKER_", "LD_")) for name in variables):
                reasons.append("the player chooses the engine and the settings of docker's client")
            if words[0] == "api":
                reasons.append("the player does not play requests to the API")
            if words[:2] == ["swarm", "unlock"]:
                reasons.append("the player does not play `swarm unlock`")
    return reasons
