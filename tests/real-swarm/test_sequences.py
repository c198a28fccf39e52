"""The simulator agrees with kept recordings of random sequences, and not with falsified ones. No engine is started."""

from __future__ import annotations

import json
import os
from collections.abc import Callable
from pathlib import Path

import pytest

import recording
from recording import Recording, Sample
from refusals import refusals
from script import resolve
from sequence_comparison import Result, Verdict, compare_at, compare_sequence
from sequence_generator import file_text, generate

KEPT = Path(__file__).parent / "recorded-sequences"
# How many states of each kept recording have not settled.
UNSETTLED = {"sequence-1": 1, "sequence-3": 0, "sequence-4": 1}
TRIES = 200

# At this time, the recording has settled with four tasks of web and five of api.
FALSIFIED = "sequence-1"
FALSIFIED_AT = 59


@pytest.mark.parametrize("name", UNSETTLED)
def test_the_simulator_reaches_each_settled_state(name: str) -> None:
    results = compare_sequence(os.environ["SWARM_SIM"], KEPT / f"{name}.json", kept_recording(name), TRIES)
    assert [result for result in results if result.verdict == Verdict.DIFFERS] == []
    assert sum(result.verdict == Verdict.UNSETTLED for result in results) == UNSETTLED[name]


def mark_a_node_down(played: Recording) -> None:
    last_sample(played)["state"]["store"]["nodes"][0]["status"] = "down"


def pause_an_update(played: Recording) -> None:
    last_sample(played)["state"]["store"]["services"][0]["update"] = "paused"


def lose_a_replica(played: Recording) -> None:
    last_sample(played)["state"]["store"]["services"][0]["replicas"] = "0/4"


def remove_a_service(played: Recording) -> None:
    del last_sample(played)["state"]["store"]["services"][0]


def put_all_tasks_on_one_node(played: Recording) -> None:
    store = last_sample(played)["state"]["store"]
    for task in store["tasks"]:
        task["node"] = store["nodes"][0]["id"]


def fail_a_command(played: Recording) -> None:
    played["commands"][0]["exit_code"] = 1


@pytest.mark.parametrize(
    ("falsify", "subject"),
    [
        (mark_a_node_down, "node m1"),
        (pause_an_update, "update of web"),
        (lose_a_replica, "replicas of web"),
        (remove_a_service, "replicas of web"),
        (put_all_tasks_on_one_node, "tasks per node of api"),
        (fail_a_command, "exit code of command 1"),
    ],
)
def test_a_falsified_recording_differs(falsify: Callable[[Recording], None], subject: str) -> None:
    result = compare_falsified(falsify)
    assert result.verdict == Verdict.DIFFERS
    assert subject in [difference.subject for difference in result.differences]


def change_just_before(played: Recording) -> None:
    last_sample(played)["first"] = FALSIFIED_AT - 1


def stop_sampling(played: Recording) -> None:
    last_sample(played)["last"] = FALSIFIED_AT - 6


def lose_the_leader(played: Recording) -> None:
    last_sample(played)["state"]["leader"] = None


def begin_to_stop_a_task(played: Recording) -> None:
    last_sample(played)["state"]["store"]["tasks"][0]["desired"] = "shutdown"


@pytest.mark.parametrize("falsify", [change_just_before, stop_sampling, lose_the_leader, begin_to_stop_a_task])
def test_a_state_that_has_not_settled_does_not_pass(falsify: Callable[[Recording], None]) -> None:
    assert compare_falsified(falsify).verdict == Verdict.UNSETTLED


def test_a_seed_always_gives_the_same_scenario() -> None:
    assert generate(7, 30) == generate(7, 30)
    assert generate(7, 30)["timeline"] != generate(8, 30)["timeline"]
    assert json.loads(file_text(generate(7, 30))) == generate(7, 30)


def test_the_player_accepts_generated_scenarios(tmp_path: Path) -> None:
    files = []
    for seed in range(20):
        file = tmp_path / f"{seed}.json"
        file.write_text(file_text(generate(seed, 30)))
        files.append(file)
    for script in resolve(files):
        assert refusals(script) == [], script["name"]


def kept_recording(name: str) -> Recording:
    return recording.load(KEPT / f"{name}.json.gz")


def last_sample(played: Recording) -> Sample:
    return [sample for sample in played["samples"] if sample["first"] <= FALSIFIED_AT][-1]


def compare_falsified(falsify: Callable[[Recording], None]) -> Result:
    played = kept_recording(FALSIFIED)
    falsify(played)
    return compare_at(os.environ["SWARM_SIM"], KEPT / f"{FALSIFIED}.json", played, FALSIFIED_AT, seeds=[0, 1, 2])
