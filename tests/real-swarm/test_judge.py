"""The player fails for wrong expectations. These tests judge a kept recording, and start no engine."""

from __future__ import annotations

import os
import shutil
import sys
from pathlib import Path

import pytest

import recording
from judge import Verdict, judge
from plays import Scenario
from processes import attempt
from refusals import refusals
from script import Script, resolve

HERE = Path(__file__).parent
SCENARIO = HERE / "scenarios/quick-check.yaml"
RECORDING = HERE / "scenarios/quick-check.json.gz"


def with_expectations(folder: Path, *expectations: str) -> Scenario:
    file = folder / SCENARIO.name
    timeline = SCENARIO.read_text().partition("expect:")[0]
    file.write_text(timeline + "expect:\n" + "".join(f"  - {{ {line} }}\n" for line in expectations))
    return Scenario(file, resolve([file])[0])


def verdicts(script: Script, played: recording.Recording) -> list[Verdict]:
    return [result.verdict for result in judge(script, played)]


def test_the_expectations_of_the_file_hold() -> None:
    [script] = resolve([SCENARIO])
    assert set(verdicts(script, recording.load(RECORDING))) == {Verdict.HOLDS}


def test_a_round_of_maintenance_has_the_steps_of_the_simulator(tmp_path: Path) -> None:
    file = HERE / "scenarios/maintenance.yaml"
    played = recording.load(file.with_suffix(".json.gz"))
    assert set(verdicts(resolve([file])[0], played)) == {Verdict.HOLDS}

    # Three replicas cannot cover four nodes.
    wrong = tmp_path / file.name
    wrong.write_text(file.read_text() + "  - { at: 280s, service: web, per: node, running: 1 }\n")
    assert verdicts(resolve([wrong])[0], played)[-1] == Verdict.FAILS


@pytest.mark.parametrize(
    "wrong",
    [
        "at: 9s, service: web, running: 3",
        "at: 70s, node: w2, status: Ready",
        "at: 70s, task: web.1, node: w2",
        "at: 70s, cluster: { leader: none }",
        # It was true earlier, or becomes true later, than the slack allows.
        "at: 55s, node: w2, status: Ready",
        "between: [30s, 31s], node: w2, status: Down",
        "between: [55s, 65s], node: w2, status: Down",
        # Only a later step makes it true.
        "at: 7s, service: web, update: updating",
        # The update interrupts it at once, well within the slack.
        "always: [10s, 29s], service: web, running: 2",
        "never: [10s, 29s], service: web, running: 1",
        # A period that is shorter than the slack is checked too.
        "always: [60s, 61s], node: w2, status: Ready",
        "always: [0s, 70s], node: w2, status: Ready",
        "sometimes: [0s, 70s], service: web, update: paused",
        "command: refused, succeeds: true",
        "command: refused, fails: another text",
        "command: refused, waits: true",
    ],
)
def test_a_wrong_expectation_fails(wrong: str, tmp_path: Path) -> None:
    scenario = with_expectations(tmp_path, wrong)
    assert verdicts(scenario.script, recording.load(RECORDING)) == [Verdict.FAILS]


def test_what_was_not_seen_is_not_checked(tmp_path: Path) -> None:
    scenario = with_expectations(
        tmp_path,
        "always: [0s, 70s], node: w1, status: Ready",
        "never: [40s, 50s], node: w1, status: Down",
        "at: 45s, node: w1, status: Ready",
        "at: 9s, service: web, alive: 2",
        "service: web, downtime: 10s",
    )
    played = recording.load(RECORDING)
    played["samples"] = [sample for sample in played["samples"] if sample["last"] < 25 or sample["first"] > 60]
    assert set(verdicts(scenario.script, played)) == {Verdict.NOT_CHECKED}


@pytest.mark.parametrize(
    ("expectation", "status", "exit_code"),
    [
        ("at: 70s, node: w1, running: 2", "confirmed", 0),
        ("at: 70s, node: w1, running: 1", "differs", 1),
    ],
)
def test_the_exit_code_tells_a_difference(expectation: str, status: str, exit_code: int, tmp_path: Path) -> None:
    assert judge_again(with_expectations(tmp_path, expectation), tmp_path) == (status, exit_code)


@pytest.mark.parametrize(
    "changes",
    [
        # The player has added `--detach` to the update.
        {"at: 10s, docker": "at: 10s, id: update, docker", "command: refused": "command: update"},
        {"command: refused, fails: the last manager": "at: 9s, service: web, alive: 7"},
        {"until: 70s": "until: 100s"},
    ],
)
def test_a_recording_does_not_count_for_what_it_has_not_watched(changes: dict[str, str], tmp_path: Path) -> None:
    text = SCENARIO.read_text()
    for old, new in changes.items():
        text = text.replace(old, new)
    file = tmp_path / SCENARIO.name
    file.write_text(text)
    assert judge_again(Scenario(file, resolve([file])[0]), tmp_path) == ("not played", 2)


@pytest.mark.parametrize("variable", ["SWARM_SIM", "RESOLVE_SCENARIO"])
def test_a_missing_program_is_an_error(variable: str, tmp_path: Path) -> None:
    environment = {**os.environ, variable: str(tmp_path / "missing")}
    result = attempt(sys.executable, HERE / "play.py", "--plays=0", "--folder", tmp_path, SCENARIO, env=environment)
    assert (result.returncode, result.stderr[:7]) == (2, "error: ")


def test_a_tie_is_no_difference(tmp_path: Path) -> None:
    # The real swarm has put web.1 on only one of the workers.
    scenario = with_expectations(tmp_path, "at: 7s, task: web.1, node: w1", "at: 7s, task: web.1, node: w2")
    assert judge_again(scenario, tmp_path) == ("partly confirmed", 0)


def judge_again(scenario: Scenario, folder: Path) -> tuple[str, int]:
    scenario.folder(folder).mkdir(parents=True)
    shutil.copy(RECORDING, scenario.folder(folder) / "1.json.gz")
    result = attempt(sys.executable, HERE / "play.py", "--plays=0", "--folder", folder, scenario.file, env=os.environ)
    return result.stdout.partition("  ")[0], result.returncode


@pytest.mark.parametrize(
    ("entry", "reason"),
    [
        ("fault: { slow: [w1, m1], by: 1s }", "cannot delay packets"),
        ("fault: { freeze: w1 }", "cannot freeze"),
        ("script: docker node ls", "scripts"),
        ("docker: 'service create --mount type=bind,src=/etc,dst=/data web'", "and not /etc"),
        ("docker: 'service create --mount type=bind,src=/mnt/../etc,dst=/data web'", "and not /mnt/../etc"),
        ("docker: 'service create --entrypoint sh web'", "entry point"),
        ("docker: 'service create localhost:5000/web'", "a name with a domain"),
        ("on: w1, docker: 'swarm join --token worker-token 127.0.0.1:2377'", "the address 127.0.0.1"),
    ],
)
def test_what_cannot_be_played_is_refused(entry: str, reason: str, tmp_path: Path) -> None:
    file = tmp_path / "refused.yaml"
    file.write_text(f"name: refused\ncluster: {{ managers: [m1], workers: [w1] }}\ntimeline: [{{ at: 1s, {entry} }}]")
    assert reason in "; ".join(refusals(resolve([file])[0]))
