"""The manual shows the saved results, with a row for every built-in scenario."""

from __future__ import annotations

from pathlib import Path

import status
from outcomes import Status
from script import LIBRARY


def test_the_pages_are_up_to_date() -> None:
    stale = [page.name for page, text in status.pages().items() if page.read_text() != text]
    assert not stale, "run what has changed with `play.py --save`, or run `python3 tests/real-swarm/status.py`"


def test_each_scenario_has_a_row() -> None:
    table = status.TABLE_PAGE.read_text()
    assert [file.stem for file in LIBRARY.glob("*.yaml") if f"\n| `{file.stem}` | " not in table] == []


def test_each_difference_is_explained() -> None:
    differing = {name for name, row in status.saved_rows().items() if row["status"] == Status.DIFFERS}
    assert differing <= set(status.explanations()) <= set(status.saved_rows())


def test_a_result_counts_only_for_the_same_timeline_and_expectations(tmp_path: Path) -> None:
    def digest(text: str) -> str:
        (tmp_path / "file").write_text(text)
        return status.text_digest(tmp_path / "file")

    original = digest("expect: [{ at: 9s, service: web, running: 2 }]")
    assert digest('# Why.\nexpect: [{ at: 9s, service: web, running: 2, because: "It is so." }]') == original
    assert digest("expect: [{ at: 9s, service: web, running: 3 }]") != original
