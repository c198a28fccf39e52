"""The GitHub Action and the GitLab job get the program from a release that a server on loopback offers.

`.ci/package` runs these tests on Linux. `PACKAGES` names the folder with the files of the release.
"""

from __future__ import annotations

import json
import os
import platform
import subprocess
import tarfile
import threading
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from urllib.parse import parse_qs, urlsplit

import pytest
import tomllib
from ruamel.yaml import YAML

ROOT = Path(__file__).resolve().parents[2]
MANIFEST = tomllib.loads((ROOT / "Cargo.toml").read_text())
VERSION = MANIFEST["workspace"]["package"]["version"]
TARGET = f"{platform.machine()}-unknown-linux-gnu"
DOWNLOADS = f"/tools/swarm-sim/releases/download/v{VERSION}/"
NOTES = "/api/v4/projects/1/merge_requests/7/notes"
# GitHub's client talks plain HTTP to this name. It reaches the server as its proxy.
GITHUB = "github.localhost"


class Forge(ThreadingHTTPServer):
    """Has one release, as GitHub offers it, and one merge request, as GitLab does."""

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), Handler)
        self.url = f"http://127.0.0.1:{self.server_port}"
        self.files = {file.name: file.read_bytes() for file in Path(os.environ["PACKAGES"]).iterdir()}
        self.comments: list[str] = []
        self.refuses_notes = False

    def corrupt_archive(self) -> None:
        # It can still be unpacked, so only the checksum tells.
        self.files[f"swarm-sim-{VERSION}-{TARGET}.tar.gz"] += b"\0"

    def answer(self, method: str, target: str, body: bytes) -> bytes | None:
        path, query = urlsplit(target).path, parse_qs(urlsplit(target).query)
        if path.startswith(DOWNLOADS):
            return self.files.get(path.removeprefix(DOWNLOADS))
        if path == f"/repos/tools/swarm-sim/releases/tags/v{VERSION}":
            assets = [{"name": name, "url": f"http://api.{GITHUB}{DOWNLOADS}{name}"} for name in self.files]
            return json.dumps({"tag_name": f"v{VERSION}", "assets": assets}).encode()
        if path == "/graphql":
            # The client also looks for a draft with that tag.
            return json.dumps({"data": {"repository": {"release": None}}}).encode()
        if not path.startswith(NOTES) or self.refuses_notes:
            return None
        if method == "GET":
            size, page = int(query["per_page"][0]), int(query.get("page", ["1"])[0])
            notes = [{"id": number, "body": text} for number, text in enumerate(self.comments)]
            return json.dumps(notes[(page - 1) * size : page * size]).encode()
        # The body is a form with one field.
        text = body.decode().split("\r\n\r\n", 1)[1]
        if method == "POST":
            self.comments.append(text)
        else:
            self.comments[int(path.rsplit("/", 1)[1])] = text
        return b"{}"


class Handler(BaseHTTPRequestHandler):
    server: Forge

    def do_GET(self) -> None:
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        answer = self.server.answer(self.command, self.path, body)
        self.send_response(404 if answer is None else 200)
        self.send_header("Content-Length", str(len(answer or b"")))
        self.end_headers()
        self.wfile.write(answer or b"")

    do_POST = do_PUT = do_GET


@pytest.fixture
def forge() -> Iterator[Forge]:
    with Forge() as server:
        threading.Thread(target=server.serve_forever).start()
        yield server
        server.shutdown()


def bash(script: str, folder: Path, **variables: str) -> subprocess.CompletedProcess[str]:
    environment = {"PATH": f"{folder}/bin:{os.environ['PATH']}", "HOME": str(folder), "TMPDIR": str(folder)}
    words = ["bash", "-e", "-o", "pipefail", "-c", script]
    return subprocess.run(words, cwd=folder, env=environment | variables, capture_output=True, text=True, timeout=120)


def action(forge: Forge, folder: Path) -> subprocess.CompletedProcess[str]:
    return bash(
        'bash "$ACTION/tools/action/install" download',
        folder,
        ACTION=str(ROOT),
        http_proxy=forge.url,
        GH_HOST=GITHUB,
        GH_TOKEN="example",
        GH_NO_UPDATE_NOTIFIER="1",
        GITHUB_OUTPUT=str(folder / "output"),
        RUNNER_TEMP=str(folder),
        RUNNER_OS="Linux",
        RUNNER_ARCH={"x86_64": "X64", "aarch64": "ARM64"}[platform.machine()],
        SWARM_SIM_REPOSITORY="tools/swarm-sim",
        SWARM_SIM_REF=f"v{VERSION}",
    )


def gitlab_job(forge: Forge, folder: Path, token: str = "hunter2") -> subprocess.CompletedProcess[str]:
    """Runs the job for a merge request that changes an image. A build from source only says so, and fails."""
    merge_request = """
        mkdir bin stacks; printf '#!/bin/sh\\necho "cargo $*"; exit 9\\n' >bin/cargo; chmod +x bin/cargo; git init -q
        for tag in 1 2; do
            echo "services: { web: { image: shop/web:$tag } }" >stacks/shop.yml
            git add stacks; git -c user.name=a -c user.email=a@example.com commit -qm "$tag"
        done"""
    bash(merge_request, folder).check_returncode()
    job = YAML(typ="safe").load(ROOT / "examples/gitlab-ci.yml")["plan"]
    return bash(
        "\n".join(job["script"]),
        folder,
        SWARM_SIM_REPOSITORY=f"{forge.url}/tools/swarm-sim.git",
        SWARM_SIM_REF=f"v{VERSION}",
        CI_API_V4_URL=f"{forge.url}/api/v4",
        CI_PROJECT_ID="1",
        CI_MERGE_REQUEST_IID="7",
        CI_MERGE_REQUEST_EVENT_TYPE="merged_result",
        **({"PLAN_TOKEN": token} if token else {}),
    )


def test_the_action_downloads_the_release(forge: Forge, tmp_path: Path) -> None:
    ran = action(forge, tmp_path)
    assert "key=" not in (tmp_path / "output").read_text(), ran
    assert bash("swarm-sim/bin/swarm-sim run worker-failure", tmp_path).returncode == 0


def test_the_action_builds_the_program_if_the_checksum_is_wrong(forge: Forge, tmp_path: Path) -> None:
    forge.corrupt_archive()
    ran = action(forge, tmp_path)
    assert "wrong checksum" in ran.stdout and "key=" in (tmp_path / "output").read_text(), ran
    assert not (tmp_path / "swarm-sim").exists()


def test_the_gitlab_job_downloads_the_release_and_prints_its_plan(forge: Forge, tmp_path: Path) -> None:
    ran = gitlab_job(forge, tmp_path)
    assert ran.returncode == 0 and "shop/web:2" in ran.stdout, ran
    assert "hunter2" not in ran.stdout + ran.stderr
    assert len(forge.comments) == 1 and "shop/web:2" in forge.comments[0]


@pytest.mark.parametrize("token", ["", "expired"])
def test_the_gitlab_job_passes_if_it_cannot_comment(forge: Forge, tmp_path: Path, token: str) -> None:
    forge.refuses_notes = True
    ran = gitlab_job(forge, tmp_path, token)
    assert ran.returncode == 0 and "shop/web:2" in ran.stdout and "only in this log" in ran.stdout, ran


@pytest.mark.parametrize("before", [99, 100, 250])
def test_the_gitlab_job_finds_its_comment_on_any_page(forge: Forge, tmp_path: Path, before: int) -> None:
    forge.comments = ["Looks good."] * before + ["<!-- swarm-sim -->\nAn older plan."]
    assert gitlab_job(forge, tmp_path).returncode == 0
    assert len(forge.comments) == before + 1 and "shop/web:2" in forge.comments[-1]


@pytest.mark.parametrize("fault", ["corrupt archive", "unlisted archive", "no release"])
def test_the_gitlab_job_builds_what_it_cannot_verify(forge: Forge, tmp_path: Path, fault: str) -> None:
    if fault == "corrupt archive":
        forge.corrupt_archive()
    elif fault == "unlisted archive":
        forge.files["SHA256SUMS"] = b""
    else:
        forge.files.clear()
    ran = gitlab_job(forge, tmp_path)
    assert ran.returncode == 9 and f"--rev v{VERSION} swarm-sim" in ran.stdout, ran


def test_the_metadata_for_cargo_binstall_leads_to_the_program() -> None:
    values = {"repo": "/tools/swarm-sim", "name": "swarm-sim", "bin": "swarm-sim", "binary-ext": ""}
    values |= {"version": VERSION, "target": TARGET}

    def expand(key: str) -> str:
        template: str = MANIFEST["package"]["metadata"]["binstall"][key]
        for name, value in values.items():
            template = template.replace(f"{{ {name} }}", value)
        return template

    assert expand("pkg-url").startswith(DOWNLOADS)
    with tarfile.open(Path(os.environ["PACKAGES"]) / expand("pkg-url").removeprefix(DOWNLOADS)) as archive:
        assert archive.getmember(expand("bin-dir")).mode & 0o111
