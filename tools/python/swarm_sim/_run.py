"""One run of a scenario."""

from __future__ import annotations

import html
import json
import tempfile
from collections.abc import Mapping
from dataclasses import asdict, dataclass, field
from pathlib import Path
from typing import Any, Literal

from swarm_sim._program import Source, SwarmSimError, call, set_flags, source
from swarm_sim._series import Series
from swarm_sim._untested import Untested, read_untested


@dataclass(frozen=True)
class Run:
    """The result of a run. In a notebook, it is a page that shows the cluster moment by moment."""

    passed: bool
    """True if all expectations hold, all was tested, and no harm lasts that they do not name. Never with `until`."""
    story: str
    """The report that `swarm-sim run` prints: what happened, when and why."""
    data: dict[str, Any] = field(repr=False)
    """Everything as `swarm-sim run --format json` prints it."""
    page: str = field(repr=False)
    """The report as HTML."""
    series: Series = field(default_factory=Series, repr=False)
    """The time series, tasks and jobs as tables: `series["traffic"]`, or `series.data_frame("traffic")`."""
    untested: list[Untested] = field(default_factory=list)
    """The inputs that had no effect, and the expectations that passed without evidence."""
    sites: list[dict[str, Any]] = field(default_factory=list)
    """The sites of a stack, each with its `name`, what it needs, and its `availability`."""
    unexpected_harm: list[dict[str, str]] = field(default_factory=list)
    """The harm that goes on at the end and that no expectation names, each with its `kind`, `subject` and `text`."""

    def _repr_html_(self) -> str:
        # Without a base of its own, the links of the report would lead to the notebook.
        page = self.page.replace("<head>", '<head><base href="about:srcdoc">', 1)
        return f'<iframe srcdoc="{html.escape(page)}" width="100%" height="640" style="border:0"></iframe>'


@dataclass(frozen=True, kw_only=True)
class Options:
    """Options of `run` and `sweep`. They are not keywords, because a scenario may have parameters of the same names."""

    until: str | None = None
    """The time at which the run ends, such as `"90s"`."""
    also: Literal["kubernetes"] | None = None
    """A system that also runs the workload."""
    step: str | None = None
    """The step of the time series, such as `"10s"`. By default 1 s, and longer for long or large runs."""
    mtbf: str | None = None
    """Lets the hosts of a stack or a dump fail for a year, with this mean time between failures, such as `"30d"`."""
    mttr: str | None = None
    """The time to repair a host. By default `"1h"`."""
    keep: str | None = None
    """With `mtbf`, the availability that each site is expected to have, such as `"99.9%"`."""
    values: bool = False
    """Shows the values that may be secret, such as passwords in commands."""


def option_flags(groups: tuple[Options, ...]) -> list[str]:
    """The flags of the program for the options that are set."""
    given = [(name, value) for group in groups for name, value in asdict(group).items() if value not in (None, False)]
    return [f"--{name}" if value is True else f"--{name}={value}" for name, value in given]


def run(
    scenario: Source,
    *options: Options,
    seed: int | None = None,
    controllers: Mapping[str, str] | object = None,
    **parameters: object,
) -> Run:
    """Runs a scenario: a file, a built-in scenario, YAML text with a line break, or a dictionary.

    `controllers` has the shell command of each controller that it declares: `{"rotate": "sh rotate.sh"}`.
    Other keywords set its parameters: `run("enough-managers", Options(until="90s"), managers=5)`.
    """
    commands = controllers if isinstance(controllers, Mapping) else {}
    if controllers is not None and not isinstance(controllers, Mapping):
        # A scenario may have a parameter of that name.
        parameters["controllers"] = controllers
    file, text = source(scenario)
    arguments = [file, *set_flags(parameters), *([] if seed is None else ["--seed", str(seed)])]
    arguments += option_flags(options)
    arguments += [f"--controller={name}={command}" for name, command in commands.items()]
    with tempfile.TemporaryDirectory() as folder:
        report, result = Path(folder) / "report", Path(folder) / "run.json"
        try:
            story = call(["run", *arguments, "--report", report, "--json", result], text).stdout
        except SwarmSimError as error:
            if parameters.keys().isdisjoint(asdict(Options())):
                raise
            hint = "keywords set parameters; pass options as `run(scenario, Options(until=..., also=..., step=...))`"
            raise SwarmSimError(f"{error}\nhelp: {hint}") from None
        data = json.loads(result.read_text(encoding="utf-8"))
        page = (report / "report.html").read_text(encoding="utf-8")
        series = Series((report / "series.json").read_text(encoding="utf-8"))
    return Run(
        passed=data["passed"] is True,
        story=story,
        data=data,
        page=page,
        series=series,
        untested=read_untested(data["untested"]),
        sites=data.get("sites") or [],
        unexpected_harm=data["unexpected_harm"],
    )
