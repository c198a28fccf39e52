"""The package as its users see it."""

import doctest
import subprocess
import tempfile
from pathlib import Path
from typing import Any
from unittest.mock import Mock

import nbformat
import pytest
from nbclient import NotebookClient
from swarm_sim import Cluster, Options, Problem, SwarmSimError, doctor, plan, run, size, survive, sweep

NOTEBOOK = Path(__file__).parents[1] / "first-steps.ipynb"
STACK = """services:
  web:
    image: nginx:${TAG:-1}
    command: ./start "$$HOME"
    deploy: { replicas: 4, resources: { reservations: { cpus: "2", memory: 1g } } }
"""
SCENARIO = "name: plain\ncluster: { managers: 1 }\nuntil: 20s\n"


def test_a_cluster_heals() -> None:
    with Cluster(managers=3, workers=3) as swarm:
        swarm.docker("service create --detach --name web --replicas 6 nginx")
        swarm.run("10s")
        swarm.fork("calm")
        swarm.crash("worker-2")
        swarm.run("1m")
        states = [node["Status"]["State"] for node in swarm.get("/nodes")]
        assert states.count("down") == 1
        crashed, healthy = swarm.why("worker-2"), swarm.why("worker-1")
        assert "heartbeat failure" in crashed and "crash" in crashed
        assert "worker-2 is Down" in crashed and "worker-1 is Down" not in healthy
        swarm.back("calm")
        assert "down" not in swarm.docker("node ls").lower()
        with pytest.raises(SwarmSimError, match="no command"):
            swarm.docker("service dance")


def test_a_run_and_a_sweep() -> None:
    result = run("how-many-managers", managers=3)
    assert not result.passed and "Story" in result.story and result.page.startswith("<!")
    results = sweep("worker-failure", 20)
    assert results.table.num_rows == 20
    assert results.table["passed"].to_pylist() == [True] * 20
    with pytest.raises(SwarmSimError, match="nope"):
        run("nope")
    for value in ("3,5", "3..5"):
        with pytest.raises(ValueError, match="managers"):
            sweep("how-many-managers", 1, managers=["2", value])


def test_a_run_starts_the_program_once(monkeypatch: pytest.MonkeyPatch) -> None:
    spy = Mock(wraps=subprocess.run)
    monkeypatch.setattr(subprocess, "run", spy)
    result = run("worker-failure")
    assert result.data["passed"] and "Story" in result.story
    assert spy.call_count == 1


def test_errors_can_be_caught_by_their_old_name() -> None:
    with pytest.raises(Problem, match="nope"):
        Cluster(scenario="nope")


def test_the_notebook_runs() -> None:
    NotebookClient(nbformat.read(NOTEBOOK, as_version=4)).execute()


@pytest.fixture
def stack(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """The file `stack.yml` in the working directory, whose name has a space."""
    folder = tmp_path / "my shop"
    folder.mkdir()
    monkeypatch.chdir(folder)
    (folder / "stack.yml").write_text(STACK)
    return folder / "stack.yml"


def test_a_cluster_deploys_a_stack_file(stack: Path) -> None:
    with Cluster() as swarm:
        swarm.docker("stack deploy -c stack.yml shop")
        assert "nginx:1" in swarm.docker("docker service ls")
        swarm.docker(f"TAG=2 docker stack deploy --compose-file='{stack}' shop", on="manager-2")
        assert "nginx:2" in swarm.docker("docker service ls", on="manager-2")
        assert swarm.get("/services")[0]["Spec"]["TaskTemplate"]["ContainerSpec"]["Args"] == ["./start", "$HOME"]
        swarm.docker("TAG=2 stack deploy -cstack.yml shop")
        swarm.save("session.yaml")
        with pytest.raises(SwarmSimError, match=r"nope\.yml: no such file or directory$"):
            swarm.docker("stack deploy -c nope.yml shop")
    stack.unlink()
    assert run("session.yaml").data["commands"][0]["answer"]["exit"] == 0


@pytest.mark.parametrize(
    "rest",
    [
        "    env_file: [extra]",
        "    volumes: ['./data:/data']",
        "    secrets: [key]\nsecrets: { key: { file: extra } }",
        "    configs: [key]\nconfigs: { key: { file: 'FOLDER/extra' } }",
    ],
)
def test_a_stack_that_needs_its_folder_is_refused(stack: Path, rest: str) -> None:
    Path("extra").write_text("A=1\n")
    stack.write_text(STACK + rest.replace("FOLDER", str(stack.parent)))
    with Cluster() as swarm:
        with pytest.raises(SwarmSimError, match=r"Cluster\(scenario="):
            swarm.docker("stack deploy -c stack.yml shop")
        assert swarm.get("/services") == []


@pytest.mark.parametrize("command", ["secret create key stack.yml", "stack deploy -c stack.yml -c stack.yml shop"])
def test_other_files_are_refused(stack: Path, command: str) -> None:
    with Cluster() as swarm, pytest.raises(SwarmSimError, match="input="):
        swarm.docker(command)


def test_a_seed_decides_the_course_of_a_cluster() -> None:
    def tasks(seed: int | None) -> str:
        with Cluster(1, 4, seed=seed) as swarm:
            swarm.docker("service create --detach --name web --replicas 3 nginx")
            swarm.run("10s")
            return swarm.docker("service ps web --format '{{.ID}} {{.Node}}'")

    assert tasks(None) == tasks(0) != tasks(7) == tasks(7)
    with pytest.raises(ValueError, match="seed: 7"):
        Cluster(scenario="worker-failure", seed=7)


def test_a_read_of_a_dead_host_is_an_error() -> None:
    with Cluster(managers=3, workers=2) as swarm:
        swarm.crash("manager-1")
        swarm.run("60s")
        assert len(swarm.get("/nodes", on="manager-2")) == 5
        with pytest.raises(SwarmSimError, match="its host is down"):
            swarm.get("/nodes")
        with pytest.raises(SwarmSimError, match="no host manager-9"):
            swarm.get("/nodes", on="manager-9")


def test_a_run_takes_controllers() -> None:
    scenario = SCENARIO + "controllers: [{ name: own, on: manager-1, every: 15s }]\n"
    data = run(scenario, controllers={"own": "docker node ls"}).data
    assert [request["command"] for request in data["controllers"][0]["ticks"][0]["requests"]] == ["node ls", "info"]
    with pytest.raises(SwarmSimError, match="own has no command"):
        run(scenario)


def test_a_run_takes_text_and_options() -> None:
    assert run(SCENARIO).data["ended_ns"] == 20e9
    data = run(SCENARIO, Options(until="5s", also="kubernetes")).data
    assert data["ended_ns"] == 5e9 and "kubernetes" in data
    with pytest.raises(SwarmSimError, match=r"Options\(until="):
        run(SCENARIO, until="5s")


@pytest.mark.parametrize("name", ["until", "also", "text", "options"])
def test_keywords_of_a_run_set_parameters(name: str) -> None:
    scenario = SCENARIO.replace("20s", f"'${{{name}}}'") + f"params: {{ {name}: 20s }}\n"
    parameters: dict[str, Any] = {name: "7s"}
    assert run(scenario, **parameters).data["ended_ns"] == 7e9


def test_a_sweep_takes_a_list_of_consecutive_seeds() -> None:
    assert sweep("worker-failure", seeds=[1, 2, 3]).table["seed"].to_pylist() == [1, 2, 3]
    for seeds in ([], [1, 3], [1, 1, 3], [0, 10**12], range(0, 4, 2)):
        with pytest.raises(ValueError, match="consecutive"):
            sweep("worker-failure", seeds)


def test_a_sweep_shows_no_pass_rate_if_nothing_is_expected(tmp_path: Path) -> None:
    (tmp_path / "plain.yaml").write_text(SCENARIO)
    assert "passed" not in sweep(tmp_path / "plain.yaml", 2).summary
    assert "passed" in sweep("worker-failure", 2).summary


def test_size(stack: Path) -> None:
    small, large = size(stack, managers=1, cpus=2), size(stack, managers=1, cpus=8, memory="32g")
    assert small.passed and small.workers and large.workers and small.workers > large.workers
    assert small.availability[1] is None and (small.availability[small.workers] or 0) >= 0.999
    assert large.data["hosts"][0]["memory_bytes"] == 32 << 30
    assert not size(stack, managers=1, workers=1, cpus=2, count_limits=True).passed


def test_survive(stack: Path) -> None:
    data = survive(stack, managers=1, workers=2, seeds=range(2), zones=False, keep=None).data
    assert (len(data["hosts"]), data["seeds"], data["unit"]) == (3, 2, "host")
    with pytest.raises(SwarmSimError, match="--wrokers"):
        survive(stack, wrokers=2)


def test_plan(stack: Path) -> None:
    same = plan(stack, was=[stack], stack="shop")
    assert same.passed and (same.data["verdict"], same.data["stack"]) == ("unchanged", "shop")
    assert not plan(stack, cpus=1, fail_on="warning").passed
    assert plan(stack, cpus=8, fail_on="warning").passed


def test_results_have_typed_fields(stack: Path) -> None:
    survival = survive(stack, managers=1, workers=2, seeds=range(2))
    assert survival.weakest and survival.services == {survival.weakest: survival.survives} and not survival.incomplete
    crowded = plan(stack, cpus=1)
    assert crowded.changed and crowded.verdict != "fine"
    assert crowded.findings[0].services == ["web"] and crowded.findings[0].code == "never-converges"
    assert "data" not in repr(crowded)


def test_doctor() -> None:
    checkup = doctor(Path(__file__).parents[3] / "tests/testdata/doctor/dumps/bind-source.json")
    assert (checkup.passed, checkup.verdict) == (False, "problem")
    assert checkup.diagnoses[0].services and checkup.diagnoses[0].data["repairs"]
    with pytest.raises(SwarmSimError, match=r"missing\.json"):
        doctor("missing.json")


def test_text_stands_for_a_file_everywhere(stack: Path) -> None:
    text = stack.read_text()
    assert "${TAG" in text
    assert run(text).passed
    assert size(text, managers=1, cpus=2).workers == size(stack, managers=1, cpus=2).workers
    assert survive(text, workers=2, seeds=2).survives == survive(stack, workers=2, seeds=[0, 1]).survives
    assert plan(text, cpus=1).verdict == plan(stack, cpus=1).verdict
    assert plan(stack, was=text).verdict == "unchanged"
    with pytest.raises(ValueError, match="only one file"):
        plan(text, was=text)
    assert sweep(text, seeds=2).table.num_rows == 2
    with Cluster(scenario="name: two\ncluster: { managers: 1, workers: 1 }\n") as swarm:
        assert len(swarm.get("/nodes")) == 2


def test_a_scenario_has_its_own_nodes(stack: Path) -> None:
    Cluster(3, 5, scenario=stack).close()
    with pytest.raises(ValueError, match="workers: 1"):
        Cluster(workers=1, scenario=stack)


def test_a_plan_takes_files_that_override_the_first(stack: Path) -> None:
    override = stack.with_name("none.yml")
    override.write_text("services: { web: { deploy: { resources: { reservations: { cpus: '0.01' } } } } }")
    assert plan(stack, cpus=1).verdict == "warning"
    assert plan(stack, cpus=1, compose_file=override).verdict == "fine"


def test_the_guide_shows_real_results(monkeypatch: pytest.MonkeyPatch) -> None:
    root = Path(__file__).parents[3]
    monkeypatch.chdir(root)
    failed, attempted = doctest.testfile(str(root / "docs/guides/python.md"), module_relative=False)
    assert (failed, attempted) == (0, 11)


def test_a_cluster_leaves_nothing_in_a_temporary_folder_with_a_space(monkeypatch: pytest.MonkeyPatch) -> None:
    with tempfile.TemporaryDirectory(prefix="a b") as folder:
        monkeypatch.setattr(tempfile, "tempdir", folder)
        swarm = Cluster(managers=1, workers=0)
        assert len(swarm.get("/nodes")) == 1
        process = swarm._process
        del swarm
        assert (process.poll(), list(Path(folder).iterdir())) == (0, [])


def test_a_failed_save_keeps_the_old_file(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    file = tmp_path / "session.yaml"
    file.write_text("old")
    with Cluster(managers=1, workers=0) as swarm:
        monkeypatch.setattr(swarm, "_control", Mock(return_value="not UTF-8: \ud800"))
        with pytest.raises(UnicodeError):
            swarm.save(file)
    assert (file.read_text(), list(tmp_path.iterdir())) == ("old", [file])


def test_a_run_and_a_sweep_list_what_they_have_not_tested() -> None:
    scenario = "name: idle\ncluster: { managers: 1 }\ntimeline:\n  - { at: 5s, fault: { restart: manager-1 } }\n"
    result = run(scenario)
    [entry] = result.untested
    assert (result.passed, entry.kind, entry.line) == (True, "fault", 4)
    assert "reboot: manager-1" in entry.fix
    [of_sweep] = sweep(scenario, 3).untested
    assert (of_sweep.problem, of_sweep.runs) == (entry.problem, 3)


def test_a_stack_with_failures_has_a_figure_for_each_site() -> None:
    stack = "services:\n  web: { image: app, ports: ['80:80'] }\n"
    month = Options(mtbf="10d", mttr="2h", until="30d")
    [site] = run(stack, month).sites
    [swept] = sweep(stack, 1, month).table["availability_ratio{site=port 80}"].to_pylist()
    assert swept < 1
    assert swept == pytest.approx(site["availability"], abs=1e-12)


def test_a_password_is_masked_unless_the_values_are_asked_for():
    scenario = {
        "name": "login",
        "cluster": {"managers": 1},
        "timeline": [{"at": "0s", "docker": "service create -d -e PASSWORD=hunter nginx"}],
    }
    assert "PASSWORD=(hidden)" in run(scenario).story
    assert "PASSWORD=hunter" in run(scenario, Options(values=True)).story
