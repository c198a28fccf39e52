"""The package as its users see it."""

from pathlib import Path

import nbformat
import pytest
from nbclient import NotebookClient
from swarm_sim import Cluster, Problem, run, sweep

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
        assert "worker-2" in swarm.why("worker-2")
        swarm.back("calm")
        assert "down" not in swarm.docker("node ls").lower()
        with pytest.raises(Problem, match="no command"):
            swarm.docker("service dance")


def test_a_run_and_a_sweep() -> None:
    one = run("how-many-managers", managers=3)
    assert not one.passed and "Story" in one.story and one.page.startswith("<!")
    many = sweep("worker-failure", 20)
    assert many.table.num_rows == 20
    assert many.table["passed"].to_pylist() == [True] * 20
    with pytest.raises(Problem, match="nope"):
        run("nope")
    for value in ("3,5", "3..5"):
        with pytest.raises(ValueError, match="managers"):
            sweep("how-many-managers", 1, managers=["2", value])


def test_the_notebook_runs() -> None:
    NotebookClient(nbformat.read(NOTEBOOK, as_version=4)).execute()
