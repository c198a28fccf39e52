"""The package as its users see it."""

import subprocess
from pathlib import Path
from unittest.mock import Mock

import nbformat
import pytest
from nbclient import NotebookClient
from swarm_sim import Cluster, Problem, SwarmSimError, run, sweep

NOTEBOOK = Path(__file__).parents[1] / "first-steps.ipynb"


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
