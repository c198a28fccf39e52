"""The JSON Schema of scenario files, checked with a real validator against the program's own parser."""

import json
import re
import subprocess
from pathlib import Path
from typing import Any

import pytest
from jsonschema import Draft7Validator
from ruamel.yaml import YAML

ROOT = Path(__file__).parents[3]
ERRORS = ROOT / "scenarios/testdata/errors"
FOLDERS = ["scenarios/library", "scenarios/testdata", "tests/testdata", "tests/compat", "examples", "benches/goals"]
START = "name: a\ncluster: { managers: 1 }\n"
DUMP = """
[{"ID": "n1", "Spec": {"Role": "manager"}, "Description": {"Hostname": "one"}, "Status": {"State": "ready"}}]
[{"ID": "s1", "Spec": {"Name": "web", "TaskTemplate": {"ContainerSpec": {"Image": "web:1"}}}}]
[{"ID": "t1", "ServiceID": "s1", "NodeID": "n1", "Slot": 1, "DesiredState": "running", "Status": {"State": "running"},
  "Spec": {"ContainerSpec": {"Image": "web:0"}}}]
"""


def swarm_sim(*arguments: str | Path, text: str = "") -> subprocess.CompletedProcess[str]:
    return subprocess.run(["swarm-sim", *arguments], input=text, capture_output=True, text=True, check=False)


@pytest.fixture(scope="module")
def schema() -> dict[str, Any]:
    return json.loads(swarm_sim("schema").stdout)


def load(text: str) -> Any:
    """Reads YAML 1.2, as editors do: `on` and `off` are strings."""
    return YAML(typ="safe", pure=True).load(text)


def problems(schema: dict[str, Any], document: Any) -> list[str]:
    return [f"{error.json_path}: {error.message}" for error in Draft7Validator(schema).iter_errors(document)]


def test_the_schema_is_valid_and_describes_every_key(schema: dict[str, Any]) -> None:
    Draft7Validator.check_schema(schema)
    for table in [schema, *schema["definitions"].values()]:
        assert table["description"]
        assert all(key["description"] for key in table["properties"].values())


def test_every_scenario_of_the_repository_is_valid(schema: dict[str, Any]) -> None:
    files = [file for folder in FOLDERS for file in (ROOT / folder).rglob("*.yaml") if file.parent != ERRORS]
    # The releases keep copies of many files.
    texts = {file.read_text(encoding="utf-8"): file for file in files}
    documents = {file: load(text) for text, file in texts.items() if "cluster" in text}
    scenarios = {file: document for file, document in documents.items() if "cluster" in document}
    assert len(scenarios) > 500
    assert {str(file): found for file, document in scenarios.items() if (found := problems(schema, document))} == {}


@pytest.mark.parametrize("arguments", [["new"], ["new", ROOT / "examples/shop/docker-stack.yml"], ["import"]])
def test_generated_scenarios_are_valid(schema: dict[str, Any], arguments: list[str | Path]) -> None:
    generated = swarm_sim(*arguments, text=DUMP)
    assert generated.returncode == 0, generated.stderr
    assert problems(schema, load(generated.stdout)) == []


@pytest.mark.parametrize(
    "text",
    [
        "name: 7\nabout: true\nseed: '7'\ncluster: { managers: 1, workers: [1, { name: w, cpus: 0.5, swarm: false }] }",
        "name: a\nparams: { n: 3 }\ncluster: { managers: '${n}' }\nimages:\ntimeline:\nexpect:\nuntil:",
        "name: a\nx-big: &big { cpus: 16 }\ncluster: { managers: [{ name: m, <<: *big, x-note: [1] }] }",
        START + "images: { app: { on: { manager-1: { logs: { every: 1s, line: 1.10 } } } } }",
    ],
)
def test_the_schema_accepts_unusual_files_that_the_program_accepts(schema: dict[str, Any], text: str) -> None:
    ran = swarm_sim("run", "-", text=text)
    assert ran.returncode == 0, ran.stderr
    assert problems(schema, load(text)) == []


@pytest.mark.parametrize(
    ("text", "problem"),
    [
        ("name: a", "$: 'cluster' is a required property"),
        (START + "timelien: []", "$: 'timelien'"),
        ("name: a\ncluster: { managers: [{ name: m, lables: {} }] }", "$.cluster.managers[0]: 'lables'"),
        ("name: a\ncluster: { managers: { count: 3 } }", "$.cluster.managers: "),
        ("name:\ncluster: { managers: 1 }", "$.name: "),
        (START + "timeline: [{ docker: node ls }]", "$.timeline[0]: 'at' is a required property"),
        (START + "timeline: [{ at: 1s, fault: crash manager-1 }]", "$.timeline[0].fault: "),
        (START + "timeline: [{ at: 1s, fault: { crash: manager-1, lasts: 1s } }]", "$.timeline[0].fault: 'lasts'"),
        (START + "images: { app: { on: { manager-1: { exit: { code: 1 } } } } }", "'after' is a required property"),
        (START + "expect: [{ at: 1s, cluster: { ready: { minimum: 1 } } }]", "cluster.ready: 'minimum'"),
        (START + "expect: { at: 1s }", "$.expect: "),
        ("services: { web: { image: nginx } }\ntimeline: []", "$: 'services'"),
    ],
)
def test_the_schema_and_the_program_refuse_the_same_mistakes(schema: dict[str, Any], text: str, problem: str) -> None:
    assert swarm_sim("run", "-", text=text).returncode == 2
    assert any(problem in found for found in problems(schema, load(text))), problems(schema, load(text))


def test_the_schema_refuses_every_example_of_a_wrong_key_or_type(schema: dict[str, Any]) -> None:
    is_structural = re.compile(r"^\S+ (unknown key|missing key|expected a (string|list|table))", re.MULTILINE)
    files = [file for file in ERRORS.glob("*.yaml") if is_structural.search(file.with_suffix(".txt").read_text())]
    # A comment in the style of C is a syntax error for other YAML parsers, and an unknown key for ours.
    files = [file for file in files if "comments begin with" not in file.with_suffix(".txt").read_text()]
    assert len(files) > 10
    accepted = {file.stem for file in files if not problems(schema, load(file.read_text(encoding="utf-8")))}
    # The schema knows keys and types, but neither the length of a list nor which key needs another one.
    assert accepted == {
        "closed-ports",
        "controllers",
        "cut-of-one-side",
        "empty-interval",
        "fault-keys",
        # A base needs no name, and nothing in a file says that it is one.
        "missing-name",
        "traffic-keys",
    }
