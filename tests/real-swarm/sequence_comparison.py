"""Compares the recording of a generated scenario with the simulator, at the end of the pause after each step.

A real swarm breaks ties at random, and its timers are random too. So a real state only counts as a difference if no
seed of the simulator has it. The search is repeated for each state: no single seed has to explain a whole recording.
"""

from __future__ import annotations

import json
from dataclasses import dataclass
from enum import Enum
from pathlib import Path

from recording import Recording
from sequence_generator import CHECKPOINTS
from sequence_states import Summary, settled_state, simulate


class Verdict(Enum):
    EQUAL = "equal"
    # Equal with another seed than the first.
    TIE = "tie"
    DIFFERS = "differs"
    # Only the exit codes were compared, and they are equal.
    UNSETTLED = "unsettled"


@dataclass(frozen=True)
class Difference:
    subject: str
    real: object
    simulated: object


@dataclass(frozen=True)
class Result:
    at: float
    verdict: Verdict
    # The seed that comes closest, and what differs with it.
    seed: int
    differences: list[Difference]


def compare_sequence(program: str, scenario: Path, recording: Recording, seeds: int) -> list[Result]:
    """Tries up to so many seeds for each state."""
    results: list[Result] = []
    for at in json.loads(scenario.read_text())[CHECKPOINTS]:
        # Ties have lasting effects, so a seed that has explained an earlier state is likely to explain this one.
        likely = [0, *(result.seed for result in reversed(results))]
        order = list(dict.fromkeys([*likely, *range(seeds)]))
        results.append(compare_at(program, scenario, recording, at, order))
    return results


def compare_at(program: str, scenario: Path, recording: Recording, at: float, seeds: list[int]) -> Result:
    state = settled_state(recording, at)
    real = (state or {}) | exit_code_summary(real_exit_codes(recording, at))
    failed = []
    for seed in seeds:
        run = simulate(program, scenario, at, seed)
        simulated = (run.summary if state else {}) | exit_code_summary(run.exit_codes)
        found = differences(real, simulated)
        if not found and not state:
            return Result(at, Verdict.UNSETTLED, seed, [])
        if not found:
            return Result(at, Verdict.EQUAL if seed == seeds[0] else Verdict.TIE, seed, [])
        failed.append(Result(at, Verdict.DIFFERS, seed, found))
    return min(failed, key=lambda result: len(result.differences))


def real_exit_codes(recording: Recording, at: float) -> list[int | None]:
    codes = []
    for command in recording["commands"]:
        if command["began"] <= at:
            has_ended = command["ended"] is not None and command["ended"] <= at
            codes.append(command["exit_code"] if has_ended else None)
    return codes


def exit_code_summary(codes: list[int | None]) -> Summary:
    return {f"exit code of command {number}": code for number, code in enumerate(codes, 1)}


def differences(real: Summary, simulated: Summary) -> list[Difference]:
    found = []
    for subject in real | simulated:
        if real.get(subject) != simulated.get(subject):
            found.append(Difference(subject, real.get(subject), simulated.get(subject)))
    return found
