"""Suites of scenarios: their JUnit report as another parser reads it, and the tasks of groups of nodes."""

from __future__ import annotations

import os
import subprocess
from pathlib import Path
from xml.etree import ElementTree

import pytest
from swarm_sim import Cluster, SwarmSimError

BASE = """\
cluster: { managers: 1 }
timeline: [{ at: 0s, docker: service create --name web nginx }]
"""
ODD_REMARK = r'"<b> & ]]> \"quoted\" \e[31m \uffff"'


def test_the_junit_report_has_a_case_for_each_seed(tmp_path: Path) -> None:
    (tmp_path / "base.yaml").write_text(BASE)
    for name, count in [("good", 1), ("bad & <odd>", 2)]:
        expectation = f"{{ at: 9s, service: web, running: {count}, because: {ODD_REMARK} }}"
        (tmp_path / f"{name}.yaml").write_text(f"extends: base.yaml\nexpect: [{expectation}]\n")

    command = [os.environ["SWARM_SIM"], "test", ".", "--seeds", "0..2", "--format", "junit"]
    ran = subprocess.run(command, cwd=tmp_path, capture_output=True, check=False)
    report = ElementTree.fromstring(ran.stdout)

    assert (ran.returncode, report.get("tests"), report.get("failures")) == (1, "4", "2")
    assert [len(case) for case in report.iter("testcase")] == [1, 1, 0, 0]
    failure = list(report.iter("failure"))[1]
    assert failure.attrib["message"].startswith("./bad & <odd>.yaml:2: at 9s, service web: running 2")
    assert '<b> & ]]> "quoted"' in str(failure.text)
    assert str(failure.text).endswith("swarm-sim run './bad & <odd>.yaml' --seed 1\n")


def test_a_cluster_counts_the_tasks_of_each_group() -> None:
    with Cluster(managers=1, workers=2) as swarm:
        swarm.docker("service create --name web --replicas 2 --constraint node.role==worker nginx")
        swarm.run("10s")
        swarm.crash("worker-2")

        assert swarm.tasks_per("web", "node") == {
            "worker-1": {"hosts": ["worker-1"], "running": 1, "alive": 1},
            "worker-2": {"hosts": ["worker-2"], "running": 1, "alive": 0},
        }
        with pytest.raises(SwarmSimError, match="unknown grouping"):
            swarm.tasks_per("web", "rack")
