"""Many runs of a scenario."""

from __future__ import annotations

import tempfile
from collections.abc import Iterable
from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING

import pyarrow as pa
import pyarrow.ipc

from swarm_sim._program import call

if TYPE_CHECKING:
    import pandas

_NOT_CONSECUTIVE = "seeds must be consecutive, such as [1, 2, 3] or range(1, 4); for others, call `run` with each seed"


@dataclass(frozen=True)
class Sweep:
    """The results of many runs. In a notebook, they are a chart and a table."""

    summary: str
    """The statistics that `swarm-sim sweep` prints."""
    table: pa.Table
    """A row for each run: seed, parameters, expectations and metrics."""
    charts: dict[str, str]
    """Charts as SVG, by name."""

    def data_frame(self) -> pandas.DataFrame:
        """The table for pandas, which must be installed."""
        frame: pandas.DataFrame = self.table.to_pandas()
        return frame

    def _repr_html_(self) -> str:
        from html import escape

        return "".join(self.charts.values()) + f"<pre>{escape(self.summary)}</pre>"


def sweep(
    scenario: str | Path,
    seeds: Iterable[int] | int = 100,
    *,
    jobs: int | None = None,
    **vary: object | Iterable[object],
) -> Sweep:
    """Runs a scenario with all seeds. Other arguments are values for its parameters: `lost_at=["10s", "20s"]`."""
    seeds = range(seeds) if isinstance(seeds, int) else seeds
    if not isinstance(seeds, range):
        given = sorted(seeds)
        seeds = range(given[0], given[-1] + 1) if given else range(0)
        if not given or len(given) != len(seeds) or given != list(seeds):
            raise ValueError(_NOT_CONSECUTIVE)
    if seeds.step != 1:
        raise ValueError(_NOT_CONSECUTIVE)
    options = ["--seeds", f"{seeds.start}..{seeds.stop}", *([] if jobs is None else ["--jobs", str(jobs)])]
    for name, values in vary.items():
        several = isinstance(values, Iterable) and not isinstance(values, str)
        listed = [str(value) for value in values] if several else [str(values)]  # type: ignore[union-attr]
        for value in listed:
            if "," in value or ".." in value:
                raise ValueError(f"{name}: {value!r} is not one value; give several as a list, without commas or `..`")
        options += ["--vary", f"{name}={','.join(listed)}"]
    with tempfile.TemporaryDirectory() as folder:
        summary = call(["sweep", scenario, *options, "--out", folder]).stdout
        # The table is memory-mapped: nothing is copied, and the mapping outlives the folder.
        table = pa.ipc.open_file(pa.memory_map(str(Path(folder) / "runs.arrow"))).read_all()
        charts = {file.stem: file.read_text(encoding="utf-8") for file in sorted(Path(folder).glob("*.svg"))}
    return Sweep(summary=summary, table=table, charts=charts)
