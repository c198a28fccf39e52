"""Keeps the results of the built-in scenarios in `results.json`, and writes them into the manual.

`python3 tests/real-swarm/status.py` writes the manual again, for example after a built-in scenario has changed.
"""

from __future__ import annotations

import hashlib
import json
import re
import tomllib
from collections import Counter
from collections.abc import Iterable
from pathlib import Path
from typing import TypedDict, cast

from judge import NO_REQUESTS
from outcomes import Outcome, Status
from plays import Scenario
from script import LIBRARY, ROOT

RESULTS = Path(__file__).parent / "results.json"
DIFFERENCES = Path(__file__).parent / "differences.toml"
TABLE_PAGE = ROOT / "tests/conformance/STATUS.md"
SUMMARY_PAGE = ROOT / "docs/concepts/fidelity.md"
BEGIN = "<!-- tests/real-swarm/status.py writes from here -->\n"
END = "<!-- to here -->\n"
# The manual says "run" where `play.py` says "play".
MANUAL_WORDS: dict[str, str] = {Status.NOT_PLAYABLE: "cannot run", Status.NOT_PLAYED: "not run"}


class Row(TypedDict, total=False):
    """The numbers count expectations of the best play. Keys without a value are left out."""

    status: str
    # The `text_digest` of the scenario.
    text: str
    engine: str
    plays: int
    best_plays: int
    hold: int
    need_slack: int
    about_requests: int
    unseen: int
    ties: int
    fail: int
    reasons: list[str]


def text_digest(file: Path) -> str:
    """Comments and explanations can change without a new play."""
    text = re.sub(r'(?m)^\s*#.*|^about:.*|,?\s*because: ("(\\.|[^"\\])*"|.*)', "", file.read_text())
    return hashlib.sha256(" ".join(text.split()).encode()).hexdigest()[:12]


def saved_rows() -> dict[str, Row]:
    saved: dict[str, Row] = json.loads(RESULTS.read_text())
    return saved


def rows() -> dict[str, Row]:
    """A row for each built-in scenario. A saved result counts only for the text that was judged."""
    saved = saved_rows()
    current = {}
    for file in sorted(LIBRARY.glob("*.yaml"), key=lambda file: file.stem):
        row = saved.get(file.stem, Row(status=Status.NOT_PLAYED, text=text_digest(file), reasons=["it is new"]))
        if row["text"] != text_digest(file):
            row = Row(status=Status.NOT_PLAYED, reasons=["it has changed since its last run"])
        current[file.stem] = row
    return current


def explanations() -> dict[str, str]:
    return {name: " ".join(text.split()) for name, text in tomllib.loads(DIFFERENCES.read_text()).items()}


def is_in_library(scenario: Scenario) -> bool:
    return scenario.file.resolve().parent == LIBRARY


def is_known_difference(scenario: Scenario, outcome: Outcome) -> bool:
    name = scenario.file.stem
    return is_in_library(scenario) and name in explanations() and len(outcome.failing) <= rows()[name].get("fail", 0)


def save(outcomes: Iterable[tuple[Scenario, Outcome]]) -> None:
    """A scenario without a recording keeps its result."""
    saved = saved_rows()
    for scenario, outcome in outcomes:
        if is_in_library(scenario) and outcome.status != Status.NOT_PLAYED:
            saved[scenario.file.stem] = row_of(scenario, outcome)
    lines = [f"  {json.dumps(name)}: {json.dumps(saved[name])}" for name in rows() if name in saved]
    RESULTS.write_text("{\n" + ",\n".join(lines) + "\n}\n")
    write_pages()


def row_of(scenario: Scenario, outcome: Outcome) -> Row:
    about_requests = sum(result.remark == NO_REQUESTS for result in outcome.unchecked)
    row = Row(
        status=outcome.status,
        text=text_digest(scenario.file),
        engine=outcome.engine,
        plays=outcome.plays,
        best_plays=outcome.best_plays,
        hold=len(outcome.holding),
        need_slack=sum(result.needs_slack for result in outcome.holding),
        about_requests=about_requests,
        unseen=len(outcome.unchecked) - about_requests,
        ties=len(outcome.tied),
        fail=len(outcome.failing),
        reasons=outcome.reasons,
    )
    return cast(Row, {key: value for key, value in row.items() if value})


def summary(current: dict[str, Row]) -> str:
    counts = Counter(row["status"] for row in current.values())
    engines = " and ".join(sorted({row["engine"] for row in current.values() if "engine" in row}))
    lines = [
        f"| of the {len(current)} built-in scenarios, run on Docker Engine {engines} | scenarios |",
        "|---|---:|",
        f"| **confirmed:** all expectations hold | {counts[Status.CONFIRMED]} |",
        f"| **partly confirmed:** some hold, and the others need requests, lack a sample or depend on chance "
        f"| {counts[Status.PARTLY_CONFIRMED]} |",
        f"| **differs:** an expectation fails | {counts[Status.DIFFERS]} |",
        f"| **cannot run:** the test swarm lacks something that the scenario needs | {counts[Status.NOT_PLAYABLE]} |",
    ]
    if counts[Status.NOT_PLAYED]:
        lines.append(f"| **not run** in their present form | {counts[Status.NOT_PLAYED]} |")
    hold, need_slack, fail = (
        sum(cast(int, row.get(key, 0)) for row in current.values()) for key in ("hold", "need_slack", "fail")
    )
    again = sum(row.get("best_plays", 0) < row.get("plays", 0) for row in current.values())
    lines += [
        "",
        f"{hold} expectations hold, {need_slack} of them only within the slack for times, and {fail} fail. "
        f"The best run of a scenario counts;\n{again} scenarios also had a worse run.",
    ]
    return "".join(f"{line}\n" for line in lines)


def table(current: dict[str, Row]) -> str:
    lines = ["| scenario | result | expectations that hold | runs | remarks |", "|---|---|---|---|---|"]
    explained = explanations()
    for name, row in current.items():
        holding = plays = ""
        if "plays" in row:
            others = row.get("about_requests", 0) + row.get("unseen", 0) + row.get("ties", 0) + row.get("fail", 0)
            holding = f"{row.get('hold', 0)} of {row.get('hold', 0) + others}"
            plays = f"{row['best_plays']} of {row['plays']}"
        said = "; ".join(remarks(row) + ([explained[name]] if name in explained and "plays" in row else []))
        result = MANUAL_WORDS.get(row["status"], row["status"])
        lines.append(f"| `{name}` | {result} | {holding} | {plays} | {said} |")
    return "".join(f"{line}\n" for line in lines)


def remarks(row: Row) -> list[str]:
    counted = [
        (row.get("about_requests"), "about requests"),
        (row.get("unseen"), "without a sample"),
        (row.get("ties"), "missed by chance, as in some simulated runs"),
    ]
    return [f"{count} {words}" for count, words in counted if count] + row.get("reasons", [])


def pages() -> dict[Path, str]:
    """What the pages must contain."""
    current = rows()
    generated = {SUMMARY_PAGE: summary(current), TABLE_PAGE: table(current)}
    texts = {}
    for page, text in generated.items():
        before, rest = page.read_text().split(BEGIN)
        texts[page] = f"{before}{BEGIN}\n{text}\n{END}{rest.split(END)[1]}"
    return texts


def write_pages() -> None:
    for page, text in pages().items():
        page.write_text(text)


if __name__ == "__main__":
    write_pages()
