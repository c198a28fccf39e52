"""The registry of a play. It stands in for every registry that the images name, and treats each host as they say."""

from __future__ import annotations

import base64
import re
import threading
import time
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass, field
from http import HTTPStatus
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import parse_qsl

from hosts import GATEWAY
from images import DOCKER_HUB, MANIFEST_TYPE, Builder, Built, Reference, digest, parse_reference
from recording import DataReport
from script import Image, Script

# An engine asks Docker Hub itself if its mirror lacks an image.
DOCKER_HUB_HOST = "registry-1.docker.io"


@dataclass(frozen=True)
class Reply:
    status: HTTPStatus
    body: bytes = b""
    headers: dict[str, str] = field(default_factory=dict)


LOG_IN = Reply(HTTPStatus.UNAUTHORIZED, headers={"WWW-Authenticate": 'Basic realm="player"'})
UNKNOWN = Reply(
    HTTPStatus.NOT_FOUND,
    b'{"errors": [{"code": "MANIFEST_UNKNOWN", "message": "manifest unknown"}]}',
    {"Content-Type": "application/json"},
)


def registries_of(script: Script) -> list[str]:
    """The registries of the images other than Docker Hub, each with its port if it has one."""
    return sorted({parse_reference(image["reference"]).registry for image in script["images"]} - {DOCKER_HUB})


def fresh_token() -> str:
    """Credentials as the configuration of docker's client has them. The password is the time of their issue."""
    return base64.b64encode(f"player:{time.monotonic()}".encode()).decode()


class Registry:
    def __init__(self, script: Script, builder: Builder, on_data: Callable[[DataReport], None]) -> None:
        """Programs report to the same server what they find in their data."""
        self.builder = builder
        self.on_data = on_data
        self.images = {parse_reference(image["reference"]): image for image in script["images"]}
        self.revisions = {reference: [builder.build(image)] for reference, image in self.images.items()}
        self.host_names = {host["address"]: host["name"] for host in script["cluster"]["hosts"]}
        # Until the play begins, every host gets every image at once.
        self.is_open = True
        self.delays: dict[str, float] = {}
        for port in {80, *(int(name.partition(":")[2] or 80) for name in registries_of(script))}:
            threading.Thread(target=Server(self, port).serve_forever, args=(60,), daemon=True).start()

    def push(self, text: str) -> None:
        reference = parse_reference(text)
        if revisions := self.revisions.get(reference):
            revisions.append(self.builder.build(self.images[reference], len(revisions)))

    def reply(self, path: str, registry: str, address: str, authorization: str) -> Reply:
        if path.startswith("/data?"):
            fields = dict(parse_qsl(path.partition("?")[2]))
            is_new, damages = "is_new" in fields, "damages" in fields
            self.on_data(DataReport(container=fields["container"], copy=fields["copy"], is_new=is_new, damages=damages))
            return Reply(HTTPStatus.OK)
        time.sleep(self.delays.get(registry, 0))
        route = re.fullmatch(r"/v2/(.+)/(?:manifests|blobs)/([^/?]+).*", path)
        if not route:
            # A client sends credentials only to a registry that has asked for them here.
            return Reply(HTTPStatus.OK) if registry == DOCKER_HUB else LOG_IN
        repository, wanted = route.groups()
        for reference, revisions in self.revisions.items():
            for built in reversed(revisions):
                if reference[:2] == (registry, repository) and has(built, reference, wanted):
                    return self.deliver(self.images[reference], built, wanted, self.host_names[address], authorization)
        return UNKNOWN

    def deliver(self, image: Image, built: Built, wanted: str, host: str, authorization: str) -> Reply:
        profile = image["on"][host]
        if not self.is_open:
            if profile["missing"]:
                return UNKNOWN
            if profile["private"] and not authorization:
                return LOG_IN
            if image["token_lasts"] and authorization and age(authorization) > image["token_lasts"]:
                return Reply(HTTPStatus.FORBIDDEN)
            if wanted == built.own_layer:
                time.sleep(profile["pull"])
        if wanted in built.blobs:
            return Reply(HTTPStatus.OK, built.blobs[wanted])
        headers = {"Content-Type": MANIFEST_TYPE, "Docker-Content-Digest": digest(built.manifest)}
        return Reply(HTTPStatus.OK, built.manifest, headers)


def has(built: Built, reference: Reference, wanted: str) -> bool:
    return wanted in (reference.tag, digest(built.manifest)) or wanted in built.blobs


def age(authorization: str) -> float:
    """Seconds since `fresh_token` has made the credentials of this header."""
    password = base64.b64decode(authorization.removeprefix("Basic ")).decode().partition(":")[2]
    return time.monotonic() - float(password)


class Server(ThreadingHTTPServer):
    request_queue_size = 128

    def __init__(self, registry: Registry, port: int) -> None:
        super().__init__((GATEWAY, port), Handler)
        self.registry = registry


class Handler(BaseHTTPRequestHandler):
    server: Server

    def do_GET(self) -> None:
        # The engines know this server as their mirror of Docker Hub.
        registry = self.headers["Host"].replace(GATEWAY, DOCKER_HUB)
        authorization = self.headers.get("Authorization", "")
        reply = self.server.registry.reply(self.path, registry, self.client_address[0], authorization)
        # An engine hangs up when it cancels a pull.
        with suppress(ConnectionError):
            self.send_response(reply.status)
            for name, value in {**reply.headers, "Content-Length": str(len(reply.body))}.items():
                self.send_header(name, value)
            self.end_headers()
            if self.command == "GET":
                self.wfile.write(reply.body)

    do_HEAD = do_GET

    def log_message(self, format: str, *args: object) -> None:
        pass
