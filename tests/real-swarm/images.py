"""Builds images that behave as a scenario says: BusyBox, `program.sh`, and a file with the settings of the image."""

from __future__ import annotations

import gzip
import hashlib
import io
import json
import platform
import re
import tarfile
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path
from shlex import quote
from typing import NamedTuple

from hosts import GATEWAY
from script import Data, Exit, Image, Memory, Need, Profile, Script

DOCKER_HUB = "docker.io"
MANIFEST_TYPE = "application/vnd.docker.distribution.manifest.v2+json"
ARCHITECTURES = {"x86_64": "amd64", "aarch64": "arm64"}
APPLETS = ["awk", "cat", "httpd", "mkdir", "mkfifo", "nc", "nslookup", "sed", "seq", "sh", "sleep", "wget"]


class Reference(NamedTuple):
    registry: str
    repository: str
    tag: str


def parse_reference(text: str) -> Reference:
    name, tag = text, "latest"
    if tagged := re.fullmatch(r"(.*):([^/]*)", text):
        name, tag = tagged.groups()
    registry, _, repository = name.partition("/")
    if not repository or not re.search(r"[.:]|^localhost$", registry):
        registry, repository = DOCKER_HUB, name
    if registry == DOCKER_HUB and "/" not in repository:
        repository = f"library/{repository}"
    return Reference(registry, repository, tag)


@dataclass(frozen=True)
class Built:
    manifest: bytes
    # All blobs by their digests, and the digest of the layer that no other image has.
    blobs: dict[str, bytes]
    own_layer: str


class Builder:
    def __init__(self, script: Script, busybox: Path) -> None:
        self.script = script
        program = (Path(__file__).parent / "program.sh").read_bytes()
        links = {f"rig/{applet}": "/rig/busybox" for applet in APPLETS}
        # A service's own health check runs the image's check too, whatever its command is.
        checks = ["/rig/check", "/bin/sh", *script["check_programs"]]
        links |= {str(Path("/bin", check)).lstrip("/"): "/rig/program" for check in checks}
        self.base = archive({"rig/busybox": busybox.read_bytes(), "rig/program": program}, links)
        self.packed_base = gzip.compress(self.base, 1, mtime=0)

    def build(self, image: Image, revision: int = 0) -> Built:
        """Each revision has another digest."""
        own = archive({"rig/settings": f"{settings(image, self.script)}# {revision}\n".encode()}, {})
        container: dict[str, object] = {"Entrypoint": ["/rig/program"], "Env": ["PATH=/bin"]}
        if image["check"] is not None:
            container["Healthcheck"] = {"Test": ["CMD", "/rig/check"], **image["check"]}
        if image["data"]:
            container["Volumes"] = {path: {} for path in image["data"]["volumes"]}
        description = {
            "architecture": ARCHITECTURES[platform.machine()],
            "os": "linux",
            "config": container,
            "rootfs": {"type": "layers", "diff_ids": [digest(self.base), digest(own)]},
        }
        config = json.dumps(description).encode()
        layers = [self.packed_base, gzip.compress(own, mtime=0)]
        manifest = {
            "schemaVersion": 2,
            "mediaType": MANIFEST_TYPE,
            "config": descriptor("application/vnd.docker.container.image.v1+json", config),
            "layers": [descriptor("application/vnd.docker.image.rootfs.diff.tar.gzip", layer) for layer in layers],
        }
        blobs = {digest(blob): blob for blob in [config, *layers]}
        return Built(json.dumps(manifest).encode(), blobs, digest(layers[-1]))


def digest(content: bytes) -> str:
    return f"sha256:{hashlib.sha256(content).hexdigest()}"


def descriptor(media_type: str, content: bytes) -> dict[str, object]:
    return {"mediaType": media_type, "size": len(content), "digest": digest(content)}


def archive(files: dict[str, bytes], links: dict[str, str]) -> bytes:
    buffer = io.BytesIO()
    with tarfile.open(fileobj=buffer, mode="w") as layer:
        for name, content in files.items():
            entry = tarfile.TarInfo(name)
            entry.size, entry.mode = len(content), 0o755
            layer.addfile(entry, io.BytesIO(content))
        for name, target in links.items():
            entry = tarfile.TarInfo(name)
            entry.type, entry.linkname = tarfile.SYMTYPE, target
            layer.addfile(entry)
    return buffer.getvalue()


def settings(image: Image, script: Script) -> str:
    """The shell code that `program.sh` reads. It sees the container's `$host` and `$arguments`."""
    lines = [assignments({"image": image["reference"], "player": GATEWAY}), 'case "$arguments" in']
    for arguments, ending in [("", image["ending"]), *script["endings"].items()]:
        lines.append(f"{quote(arguments)}) ending={quote(exit_words(ending))} ;;")
    lines += ["esac", 'case "$host" in']
    for host, profile in image["on"].items():
        lines.append(f"{quote(host)}) {profile_settings(profile, needed_ports(script))} ;;")
    lines.append("esac")
    start_needs = []
    for need in image["start_needs"]:
        start_needs.append(f"need {need_words(need['to'])} '{need['every'] or ''}' {ticks(need['gives_up_after'])}")
    health_needs = [f"reaches {need_words(need)}" for need in image["health_needs"]]
    lines.append(f"start_needs() {{ {'; '.join([':', *start_needs])}; }}")
    lines.append(f"health_needs() {{ {' && '.join([':', *health_needs])}; }}")
    if image["memory"]:
        lines.append(memory_settings(image["memory"]))
    if image["data"]:
        lines += data_settings(image["data"])
    return "".join(f"{line}\n" for line in lines)


def needed_ports(script: Script) -> list[int]:
    """The ports to which any program connects. No program has to listen on others."""
    ports = set()
    for image in script["images"]:
        for need in image["health_needs"] + [start["to"] for start in image["start_needs"]]:
            if need["port"]:
                ports.add(need["port"])
    return sorted(ports)


def profile_settings(profile: Profile, needed: list[int]) -> str:
    ports = [port for port in needed if profile["ports"] is None or port in profile["ports"]]
    values = {
        "stop": profile["stop"],
        "stop_code": profile["stop_code"],
        "ignores_stop": flag(profile["ignores_stop"]),
        "healthy_after": ticks(profile["healthy_after"]),
        "unhealthy_after": ticks(profile["unhealthy_after"]),
        "check_hangs": flag(profile["check_hangs"]),
        "ports": " ".join(map(str, ports)),
        "listens_after": profile["listens_after"],
    }
    if profile["exit"]:
        values["ending"] = exit_words(profile["exit"])
    return assignments(values)


def memory_settings(memory: Memory) -> str:
    """Sizes are mebibytes."""
    values = {
        "memory_initial": memory["initial"] >> 20,
        "memory_per_hour": memory["per_hour"] >> 20,
        "memory_ceiling": (memory["ceiling"] or 1 << 50) >> 20,
        "memory_in_child": flag(memory["in_child"]),
    }
    return assignments(values)


def data_settings(data: Data) -> list[str]:
    values = {
        "data_path": data["path"] or "/data",
        "data_commands": " ".join(data["commands"]),
        "data_unreadable": " ".join(data["unreadable"]),
        "data_exit": exit_words(data["exit"]),
        "second_writer": data["second_writer"],
        "after_overlap": exit_words(data["after_overlap"]),
    }
    lines = [assignments(values)]
    if data["variable"]:
        lines.append(f"data_path=${{{data['variable']}:-$data_path}}")
    if data["per_hostname"]:
        lines.append("data_path=$data_path/$HOSTNAME")
    required = "".join(f"${name}${name}_FILE" for name in data["requires"]) or "none"
    lines.append(f'has_required_variable() {{ [ -n "{required}" ]; }}')
    return lines


def assignments(values: Mapping[str, object]) -> str:
    return " ".join(f"{name}={quote(str(value))}" for name, value in values.items())


def exit_words(ending: Exit | None) -> str:
    return f"{ending['code']} {ending['after']:f}" if ending else ""


def need_words(need: Need) -> str:
    return f"{quote(need['name'])} '{need['port'] or ''}'"


def ticks(seconds: float | None) -> str:
    """Hundredths of a second, in which `/proc/uptime` counts."""
    return "" if seconds is None else str(round(seconds * 100))


def flag(is_set: bool) -> str:
    return "1" if is_set else ""
