"""What all plays of a scenario together say about it."""

from __future__ import annotations

from dataclasses import dataclass, field
from enum import StrEnum
from pathlib import Path

import ties
from judge import NO_REQUESTS, Result, Verdict, judge
from plays import Scenario
from refusals import refusals


class Status(StrEnum):
    """From best to worst."""

    CONFIRMED = "confirmed"
    PARTLY_CONFIRMED = "partly confirmed"
    DIFFERS = "differs"
    NOT_PLAYABLE = "not playable"
    NOT_PLAYED = "not played"

    def agrees(self) -> bool:
        return self in (Status.CONFIRMED, Status.PARTLY_CONFIRMED)


@dataclass
class Outcome:
    """The best play decides, since a busy machine can spoil a play but hardly makes a wrong expectation hold."""

    status: Status
    reasons: list[str] = field(default_factory=list)
    engine: str = ""
    # The number of plays, and of those that are as good as the best one.
    plays: int = 0
    best_plays: int = 0
    holding: list[Result] = field(default_factory=list)
    unchecked: list[Result] = field(default_factory=list)
    # Expectations that fail, and do so in some simulated runs too.
    tied: list[Result] = field(default_factory=list)
    failing: list[Result] = field(default_factory=list)

    def shortfall(self) -> tuple[int, int, int]:
        return len(self.failing), len(self.tied), len(self.unchecked)

    def can_improve(self) -> bool:
        """Whether a further play might confirm more."""
        has_gaps = any(result.remark != NO_REQUESTS for result in self.unchecked)
        return self.status == Status.NOT_PLAYED or bool(self.failing or self.tied) or has_gaps


def outcome_of(scenario: Scenario, root: Path) -> Outcome:
    reasons = refusals(scenario.script)
    kinds = {expectation["subject"]["kind"] for expectation in scenario.script["expectations"]}
    if not reasons and kinds <= {"requests"}:
        reasons = ["all its expectations are about requests, which need IPVS" if kinds else "it has no expectations"]
    if reasons:
        return Outcome(Status.NOT_PLAYABLE, reasons)
    recordings = scenario.recordings(root)
    if not recordings:
        return Outcome(Status.NOT_PLAYED, ["no recording fits this file"])
    judged = [judge(scenario.script, recording) for recording in recordings]
    # Asking for ties takes time, and is needless once a play has had no failure.
    has_clean_play = any(all(result.verdict != Verdict.FAILS for result in results) for results in judged)
    outcomes = [outcome_of_play(results, None if has_clean_play else scenario.file) for results in judged]
    for outcome, recording in zip(outcomes, recordings, strict=True):
        outcome.engine, outcome.reasons = recording["engine"], recording["notes"]
    best = min(reversed(outcomes), key=Outcome.shortfall)
    best.plays = len(outcomes)
    best.best_plays = sum(outcome.shortfall() == best.shortfall() for outcome in outcomes)
    return best


def outcome_of_play(results: list[Result], file: Path | None) -> Outcome:
    """Without a file, no failure counts as a tie."""
    outcome = Outcome(Status.CONFIRMED)
    for result in results:
        if result.verdict == Verdict.HOLDS:
            outcome.holding.append(result)
        elif result.verdict == Verdict.NOT_CHECKED:
            outcome.unchecked.append(result)
        elif file and ties.is_tie(file, result.expectation["line"]):
            outcome.tied.append(result)
        else:
            outcome.failing.append(result)
    if outcome.failing:
        outcome.status = Status.DIFFERS
    elif not outcome.holding:
        outcome.status = Status.NOT_PLAYED
    elif outcome.tied or outcome.unchecked:
        outcome.status = Status.PARTLY_CONFIRMED
    return outcome
