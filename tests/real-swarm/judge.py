"""Checks the expectations of a script against a recording. Only times have slack; values must be as expected.

Real engines on a busy machine are slower than simulated ones, so a state may come `LATE` or `EARLY`. The slack ends at
the steps of the timeline around the expected time, because what another step causes must not count.
"""

from __future__ import annotations

from dataclasses import dataclass
from enum import StrEnum
from typing import NamedTuple

from recording import Recording
from script import Condition, Expectation, Script, change_times, expected_commands, needs_containers
from values import Values, periods

# Seconds. Where the next step follows closely, `LATE_MIN` is left of the slack.
LATE = 10
LATE_MIN = 2
EARLY = 2
# So many characters of the output of a command are shown.
OUTPUT_MAX = 300
NO_REQUESTS = "requests are not sent, since the routing mesh and virtual addresses need IPVS"


class Verdict(StrEnum):
    HOLDS = "holds"
    FAILS = "fails"
    NOT_CHECKED = "not checked"


@dataclass(frozen=True)
class Result:
    expectation: Expectation
    verdict: Verdict
    # Whether it holds only thanks to the slack.
    needs_slack: bool = False
    # What was seen instead, or why nothing was checked.
    remark: str = ""


class Span(NamedTuple):
    """A period in which the conditions are true, false, or None if nothing was seen."""

    first: float
    end: float
    truth: bool | None
    seen: str


@dataclass(frozen=True)
class Slack:
    late: float
    early: float
    # The times of the steps that change something.
    steps: list[float]

    def earliest(self, time: float) -> float:
        return max(time - self.early, *(step for step in self.steps if step < time), 0, 0)

    def next_step(self, time: float) -> float:
        return min((step for step in self.steps if step >= time), default=float("inf"))

    def latest(self, time: float) -> float:
        return min(time + self.late, max(self.next_step(time), time + LATE_MIN))


def covers(recording: Recording, script: Script) -> bool:
    """A play watches only what its expectations need, so a recording may be useless for other expectations."""
    detached = {result["id"] for result in recording["commands"] if result.get("is_detached")}
    return (
        recording["end"] >= script["until"] + LATE
        and not detached & expected_commands(script)
        and (has_containers(recording) or not any(map(needs_containers, script["expectations"])))
    )


def has_containers(recording: Recording) -> bool:
    return all(sample["state"]["alive"] is not None for sample in recording["samples"])


def judge(script: Script, recording: Recording) -> list[Result]:
    steps = change_times(script)
    return [check(expectation, recording, steps) for expectation in script["expectations"]]


def check(expectation: Expectation, recording: Recording, steps: list[float]) -> Result:
    if expectation["subject"]["kind"] == "requests":
        return Result(expectation, Verdict.NOT_CHECKED, remark=NO_REQUESTS)
    if needs_containers(expectation) and not has_containers(recording):
        return Result(expectation, Verdict.NOT_CHECKED, remark="the recording has no containers")
    spans = spans_of(expectation, recording)
    slack = Slack(LATE, EARLY, steps)
    verdict = decide(expectation, spans, slack)
    if verdict == Verdict.HOLDS:
        return Result(expectation, verdict, decide(expectation, spans, Slack(0, 0, steps)) != Verdict.HOLDS)
    around = during(spans, slack.earliest(expectation["first"]), slack.latest(expectation["last"]))
    return Result(expectation, verdict, remark="; ".join(f"from {span.first:.1f} s {span.seen}" for span in around))


def spans_of(expectation: Expectation, recording: Recording) -> list[Span]:
    conditions = expectation["conditions"]
    spans: list[Span] = []
    for first, end, values in periods(expectation["subject"], recording):
        truth, seen = None, "no sample"
        if values is not None:
            truth = all(meets(values, condition) for condition in conditions)
            seen = describe(values, conditions)
        if spans and spans[-1].seen == seen:
            first = spans.pop().first
        spans.append(Span(first, end, truth, seen))
    return spans


def describe(values: Values, conditions: list[Condition]) -> str:
    known = [condition for condition in conditions if condition["key"] in values]
    lacking = [
        repr(condition["contains"]) for condition in known if "contains" in condition and not meets(values, condition)
    ]
    parts = [describe_value(key, values) for key in dict.fromkeys(condition["key"] for condition in known)]
    if lacking:
        parts.insert(0, f"without {' and '.join(lacking)}")
    return ", ".join(parts) or "it does not exist"


def describe_value(key: str, values: Values) -> str:
    if key == "outcome":
        return f"the command {values[key]}"
    if key in ("output", "each_output"):
        output = str(values["output"]).strip()
        # The result comes after the lines of progress.
        return f"it prints {output if len(output) <= OUTPUT_MAX else '...' + output[-OUTPUT_MAX:]!r}"
    return f"{key} {values[key]!r}"


def meets(values: Values, condition: Condition) -> bool:
    if condition["key"] not in values:
        return False
    value = values[condition["key"]]
    if "groups" in condition:
        hosts = value if isinstance(value, list) else []
        counts = [sum(host in group for host in hosts) for group in condition["groups"]]
        return bool(counts) and all(is_within(count, condition) for count in counts)
    if "one_of" in condition:
        return value in condition["one_of"]
    if "contains" in condition:
        return all(condition["contains"] in str(text) for text in (value if isinstance(value, list) else [value]))
    return isinstance(value, int) and is_within(value, condition)


def is_within(count: int, condition: Condition) -> bool:
    return count >= condition["min"] and (condition["max"] is None or count <= condition["max"])


def decide(expectation: Expectation, spans: list[Span], slack: Slack) -> Verdict:
    first, last = expectation["first"], expectation["last"]
    match expectation["form"]:
        case "at" | "sometimes":
            return happens(during(spans, slack.earliest(first), slack.latest(last)))
        case "between":
            return begins(during(spans, slack.earliest(first), slack.latest(last)), slack.latest(first))
        case "always":
            return lasts(True, spans, first, last, slack)
        case "never":
            return lasts(False, spans, first, last, slack)
        case "over":
            return Verdict.NOT_CHECKED


def during(spans: list[Span], first: float, last: float) -> list[Span]:
    return [span for span in spans if span.first <= last and span.end > first]


def happens(spans: list[Span]) -> Verdict:
    return Verdict.HOLDS if any(span.truth for span in spans) else unmet(spans)


def begins(spans: list[Span], false_by: float) -> Verdict:
    """The conditions are false at some time up to `false_by`, and true later."""
    for index, span in enumerate(spans):
        if span.truth is False and span.first <= false_by and any(later.truth for later in spans[index:]):
            return Verdict.HOLDS
    return unmet(spans)


def unmet(spans: list[Span]) -> Verdict:
    """What was not seen may have happened in a gap."""
    return Verdict.FAILS if spans and all(span.truth is not None for span in spans) else Verdict.NOT_CHECKED


def lasts(wanted: bool, spans: list[Span], first: float, last: float, slack: Slack) -> Verdict:
    """The period may begin late and end early, but what remains of it must have been seen throughout.

    Once the next step has come, nothing excuses an interruption. A late beginning excuses at most three quarters
    of the period, and an early end at most an eighth.
    """
    end = max(slack.earliest(last), last - (last - first) / 8)
    latest_start = min(first + slack.late, last - (last - first) / 4)
    start = min(slack.next_step(first), latest_start)
    checked = during(spans, start, end)
    # What was not so at the first time may still come about late.
    if any(span.truth is not wanted for span in during(spans, first, first)):
        while len(checked) > 1 and checked[0].truth is not wanted and checked[0].end <= latest_start:
            checked.pop(0)
    if any(span.truth is (not wanted) for span in checked):
        return Verdict.FAILS
    return Verdict.HOLDS if checked and all(span.truth is wanted for span in checked) else Verdict.NOT_CHECKED
