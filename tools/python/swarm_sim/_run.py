"""One run of a scenario."""

from __future__ import annotations

import html
import json
import tempfile
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from swarm_sim._program import call, set_flags


@dataclass(frozen=True)
class Run:
    """The result of a run. In a notebook, it is a page that shows the cluster moment by moment."""

    passed: bool
    """True if all expectations hold."""
    story: str
    """The report that `swarm-sim run` prints: what happened, when and why."""
    data: dict[str, Any] = field(repr=False)
    """Everything as `swarm-sim run --format json` prints it."""
    page: str = field(repr=False)
    """The page as HTML."""

    def _repr_html_(self) -> str:
        return f'<iframe srcdoc="{html.escape(self.page)}" width="100%" height="640" style="border:0"></iframe>'


def run(scenario: str | Path, *, seed: int | None = None, **parameters: object) -> Run:
    """Runs a scenario: a file, or a name in the library. Other arguments set its parameters."""
    options = [scenario, *set_flags(parameters), *([] if seed is None else ["--seed", str(seed)])]
    with tempfile.TemporaryDirectory() as folder:
        report, result = Path(folder) / "report", Path(folder) / "run.json"
        story = call(["run", *options, "--report", report, "--json", result])
        data = json.loads(result.read_text(encoding="utf-8"))
        page = (report / "report.html").read_text(encoding="utf-8")
    return Run(passed=data["passed"], story=story, data=data, page=page)
