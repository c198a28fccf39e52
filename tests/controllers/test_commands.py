"""Commands as controllers, with the real docker client. `SWARM_SIM` names the program."""

import json
import os
import signal
import subprocess
import time
from pathlib import Path

import pytest

EXAMPLE = Path(__file__).resolve().parents[2] / "examples" / "controller"
NIGHTLY = EXAMPLE / "nightly.yaml"
COMPAT = Path(__file__).resolve().parents[1] / "compat"


@pytest.fixture(autouse=True)
def own_folders(tmp_path_factory, monkeypatch):
    """Each test has its own working folder and temporary folder, and must leave nothing in the latter."""
    temporary = tmp_path_factory.mktemp("t")
    monkeypatch.chdir(tmp_path_factory.mktemp("w"))
    monkeypatch.setenv("TMPDIR", str(temporary))
    yield
    assert list(temporary.iterdir()) == []


def line(command, script, *more, scenario=NIGHTLY):
    return [os.environ["SWARM_SIM"], command, scenario, *more, "--controller", f"rotate={script}"]


def call(command, script, *more, scenario=NIGHTLY):
    return subprocess.run(line(command, script, *more, scenario=scenario), capture_output=True, text=True, check=False)


def ticks(script, *more, scenario=NIGHTLY):
    result = call("run", script, "--format", "json", *more, scenario=scenario)
    assert result.returncode in (0, 1), result.stderr
    return json.loads(result.stdout)["controllers"][0]["ticks"]


def is_running(process):
    status = Path(f"/proc/{process}/stat")
    return status.exists() and status.read_text().rsplit(") ", 1)[1][0] != "Z"


def test_a_counterexample_is_a_regression_test():
    buggy, repaired = f"sh {EXAMPLE}/rotate.sh", f"sh {EXAMPLE}/repaired.sh"
    assert call("test", buggy).returncode == 0
    assert call("storm", buggy).returncode == 1
    saved = Path("storms/1-nightly.yaml")
    assert saved.read_text().count("docker:") == 1
    failed = call("test", buggy, scenario=saved)
    assert failed.returncode == 1
    assert "Requests of rotate on manager-1" in failed.stdout
    assert call("test", repaired, "--strict", scenario=saved).returncode == 0
    # The fault follows its request into a program that first does something else.
    assert call("test", f"docker node ls; docker service ls; {buggy}", scenario=saved).returncode == 1
    assert "drain" in call("why", buggy, "worker-1", scenario=saved).stdout
    alone = subprocess.run([os.environ["SWARM_SIM"], "test", saved], capture_output=True, text=True, check=False)
    assert alone.returncode == 2
    assert "the controller rotate has no command" in alone.stderr


def test_a_counterexample_of_a_release_tells_the_bug_from_its_repair():
    saved = COMPAT / "c45a4c64" / "stored" / "controller-counterexample.yaml"
    assert call("test", f"sh {EXAMPLE}/rotate.sh", scenario=saved).returncode == 1
    assert call("test", f"sh {EXAMPLE}/repaired.sh", "--strict", scenario=saved).returncode == 0


def test_the_number_of_jobs_changes_no_byte():
    answers = []
    for jobs in ["1", "3"]:
        result = call("storm", f"sh {EXAMPLE}/rotate.sh", "--jobs", jobs, "--format", "json")
        answers.append((result.stdout, Path("storms/1-nightly.yaml").read_text()))
    assert answers[0] == answers[1]


def test_a_client_that_waits_lets_simulated_time_pass():
    script = "docker service update --image nginx:2 web && docker service scale web=5 && docker service ls >listed"
    first = ticks(script, "--until", "89s")
    assert first == ticks(script, "--until", "89s")
    assert first[0]["exit"] == 0
    assert " 5/5 " in Path("listed").read_text()
    # Each of the two waits includes the monitor period.
    assert first[0]["requests"][-1]["at_ns"] > 40 * 10**9


def test_containers_start_on_other_hosts():
    Path("own.yaml").write_text(
        NIGHTLY.read_text()
        + "  - { always: [0s, 29s], containers: app=x, alive: 0 }\n"
        + "  - { at: 100s, containers: app=x, node: worker-2, alive: 2 }\n"
    )
    script = 'docker -H "unix://$SWARM_SIM_SOCKETS/worker-2.sock" run -d --label app=x nginx'
    assert ticks(script, scenario="own.yaml")[0]["requests"][-1]["engine"] == "worker-2"
    assert call("test", script, "--no-strict", scenario="own.yaml").returncode == 0


def test_a_command_cannot_find_a_real_cluster_or_the_simulator(monkeypatch):
    for name in ["DOCKER_HOST", "DOCKER_CONTEXT", "DOCKER_TLS_VERIFY", "DOCKER_CONFIG"]:
        monkeypatch.setenv(name, "inherited")
    script = """env | grep ^DOCKER_ | sort >variables; ls -A "$DOCKER_CONFIG" "$TMPDIR" >files
        stat -c %a "$SWARM_SIM_SOCKETS/.." >mode; "$SWARM_SIM" ctl crash worker-1; echo $? >control; docker node ls"""
    ticks(script, "--until", "60s")
    variables = Path("variables").read_text()
    assert [entry.split("=")[0] for entry in variables.splitlines()] == ["DOCKER_CONFIG", "DOCKER_HOST"]
    assert "inherited" not in variables
    assert all(entry.endswith(":") for entry in Path("files").read_text().split())
    assert Path("mode").read_text() == "700\n"
    assert Path("control").read_text() != "0\n"


@pytest.mark.parametrize("command", ["run", "test", "storm"])
@pytest.mark.parametrize(
    ("script", "message"),
    [
        ("./missing.sh", "the controller rotate cannot start; it ended with exit code 127"),
        ("true", "the controller rotate has sent no request to Docker"),
        ("yes", "the controller rotate prints too much in its tick at 30s"),
        ("docker events", "a stream of events without `until` never ends"),
        ("docker run nginx", "is not simulated for controllers"),
    ],
)
def test_a_command_that_cannot_be_tested_is_an_error(command, script, message):
    result = call(command, script)
    assert (result.returncode, result.stdout) == (2, "")
    assert message in result.stderr


def test_a_program_that_does_not_repeat_itself_is_named():
    result = call("storm", "docker service update -d --label-add x=$$ web; docker config inspect $$", "--runs", "2")
    assert "rotate does not repeat itself" in result.stdout


def test_nothing_outlives_its_tick():
    Path("killed.yaml").write_text(
        NIGHTLY.read_text().replace(
            "expect:", "  - { at: 30s, interrupt: { controller: rotate, request: 1, by: kill } }\nexpect:"
        )
    )
    script = "sleep 100 & echo $! >>left; timeout 100 sh -c 'echo $$ >>left; docker node ls; touch went-on'"
    ends = [tick["end"] for tick in ticks(script, "--until", "60s", scenario="killed.yaml")]
    assert ends == ["killed"]
    assert not Path("went-on").exists()
    ticks("sleep 100 & echo $! >>left; docker node ls", "--until", "60s")
    assert not any(map(is_running, Path("left").read_text().split()))


def test_ctrl_c_leaves_nothing_behind():
    process = subprocess.Popen(
        line("storm", "sleep 100 & echo $$ $! >next; mv next started; wait"),
        preexec_fn=lambda: signal.signal(signal.SIGINT, signal.SIG_DFL),
    )
    while not Path("started").exists():
        assert process.poll() is None
        time.sleep(0.02)
    process.send_signal(signal.SIGINT)
    assert process.wait() == -signal.SIGINT
    deadline = time.monotonic() + 10
    while any(map(is_running, Path("started").read_text().split())):
        assert time.monotonic() < deadline
        time.sleep(0.02)
