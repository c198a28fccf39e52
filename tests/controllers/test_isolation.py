"""A controller cannot reach a real engine by accident. The "real" engine of these tests is a socket of their own."""

import json
import os
import pty
import socket
import subprocess
import sys
import tempfile
from pathlib import Path

import pytest

NIGHTLY = Path(__file__).resolve().parents[2] / "examples" / "controller" / "nightly.yaml"
CONSENT = "SWARM_SIM_ALLOW_REAL_ENGINE"
# A process whose user has no id in its user namespace cannot make another one.
WITHOUT_NAMESPACES = ["unshare", "--user"]
AS_ORDINARY_USER = ["unshare", "--user", "--map-user=1000", "--map-group=1000"]
# It connects only after it has seen that the path leads to the simulated engine.
FIXED_PATH = """
import os, socket, sys
assert os.path.samefile(sys.argv[1], os.environ["DOCKER_HOST"].removeprefix("unix://"))
with socket.socket(socket.AF_UNIX) as engine:
    engine.connect(sys.argv[1])
    engine.sendall(b"GET /nodes HTTP/1.1\\r\\nHost: docker\\r\\n\\r\\n")
    assert b"worker-1" in engine.makefile("rb").read()
"""

pytestmark = pytest.mark.skipif(
    subprocess.run([*AS_ORDINARY_USER, "true"], check=False).returncode != 0,
    reason="this system allows no user namespaces",
)


@pytest.fixture(autouse=True)
def real_engine(tmp_path, monkeypatch):
    """Listens where rootless Docker does. Nobody may connect."""
    monkeypatch.chdir(tmp_path)
    monkeypatch.delenv(CONSENT, raising=False)
    with tempfile.TemporaryDirectory() as folder, socket.socket(socket.AF_UNIX) as listener:
        monkeypatch.setenv("XDG_RUNTIME_DIR", folder)
        listener.bind(f"{folder}/docker.sock")
        listener.listen()
        listener.setblocking(False)
        yield f"{folder}/docker.sock"
        with pytest.raises(BlockingIOError):
            listener.accept()


def line(command, script, *more):
    return [os.environ["SWARM_SIM"], command, NIGHTLY, *more, "--controller", f"rotate={script}"]


def call(words):
    return subprocess.run(words, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)


@pytest.mark.parametrize("prefix", [[], AS_ORDINARY_USER])
@pytest.mark.parametrize("path", ["/var/run/docker.sock", "/run/docker.sock", "$XDG_RUNTIME_DIR/docker.sock"])
def test_a_fixed_path_leads_to_the_simulated_engine(prefix, path):
    Path("fixed.py").write_text(FIXED_PATH)
    before = sorted(os.listdir("/run"))
    script = f"{sys.executable} fixed.py {path} && ls -A /run >inside && id -u >user"
    result = call([*prefix, *line("run", script, "--format", "json")])
    assert result.returncode == 0, result.stderr
    ticks = json.loads(result.stdout)["controllers"][0]["ticks"]
    assert {(tick["exit"], tick["requests"][0]["command"]) for tick in ticks} == {(0, "node ls")}
    # Everything else is as it was, inside and outside.
    assert set(Path("inside").read_text().split()) == {*before, "docker.sock"}
    assert int(Path("user").read_text()) == (1000 if prefix else os.geteuid())
    assert sorted(os.listdir("/run")) == before


def test_without_a_namespace_a_real_socket_needs_consent(monkeypatch):
    words = [*WITHOUT_NAMESPACES, *line("test", "touch ran; docker node ls")]
    refused = call(words)
    assert refused.returncode == 2
    assert f"{CONSENT}=1" in refused.stderr
    assert not Path("ran").exists()
    monkeypatch.setenv(CONSENT, "1")
    assert call(words).returncode == 0


@pytest.mark.parametrize(("answer", "code"), [(b"y\n", 0), (b"\n", 2)])
def test_a_terminal_is_asked(answer, code):
    keyboard, terminal = pty.openpty()
    os.write(keyboard, answer)
    words = [*WITHOUT_NAMESPACES, *line("test", "touch ran; docker node ls")]
    result = subprocess.run(words, stdin=terminal, stdout=subprocess.DEVNULL, stderr=terminal, check=False)
    assert b"Run the controller anyway? [y/N]" in os.read(keyboard, 4096)
    assert (result.returncode, Path("ran").exists()) == (code, code == 0)


@pytest.mark.parametrize("command", [["run"], ["storm"], ["test", "--seeds", "0..20", "--jobs", "1"]])
def test_without_a_namespace_a_silent_first_tick_is_the_last(command, monkeypatch):
    monkeypatch.setenv(CONSENT, "1")
    result = call([*WITHOUT_NAMESPACES, *line(command[0], "echo >>ticks", *command[1:])])
    assert result.returncode == 2
    assert "no request to Docker in its first tick" in result.stderr
    assert Path("ticks").read_text() == "\n"
