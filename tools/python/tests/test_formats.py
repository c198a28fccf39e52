"""The program writes Parquet and Arrow itself. Here the reference implementation reads both."""

from __future__ import annotations

import json
import subprocess
from pathlib import Path

import pyarrow as pa
import pyarrow.parquet as pq

# Some runs lack a metric, which gives nulls. The parameters are a text, an integer and a fraction.
SCENARIO = """
name: formats
params: { victim: worker-1, replicas: 1, cpus: 0.5 }
cluster: { managers: 1, workers: 2, settings: { ties: seeded } }
timeline:
  - { at: 0s, docker: "service create --name web --replicas ${replicas} --reserve-cpu ${cpus} nginx" }
  - { at: 5s, fault: { crash: "${victim}" } }
until: 40s
expect:
  - { at: 6s, node: worker-1, running: 0 }
"""


def test_parquet_and_arrow_have_the_rows_of_the_json_lines(tmp_path: Path) -> None:
    (tmp_path / "formats.yaml").write_text(SCENARIO)
    varied = ["--vary", "victim=worker-1,worker-2", "--vary", "replicas=1,2", "--vary", "cpus=0.25,0.5"]
    # More rows than a Parquet page has.
    command = ["swarm-sim", "sweep", "formats.yaml", "--seeds", "0..131", *varied, "--out", "out"]
    assert subprocess.run(command, cwd=tmp_path, capture_output=True, check=False).returncode in (0, 1)

    parquet = pq.read_table(tmp_path / "out/runs.parquet")
    arrow = pa.ipc.open_file(pa.memory_map(str(tmp_path / "out/runs.arrow"))).read_all()
    arrow.validate(full=True)
    assert parquet.equals(arrow)
    assert {str(field.type) for field in arrow.schema} == {"int64", "double", "string", "bool"}
    assert any(0 < column.null_count < arrow.num_rows for column in arrow.columns)

    expected = [
        {
            "seed": row["seed"],
            "victim": row["parameters"]["victim"],
            "replicas": int(row["parameters"]["replicas"]),
            "cpus": float(row["parameters"]["cpus"]),
            "passed": row["passed"],
            "hash": row["hash"],
            **{f"holds: {name}": held for name, held in row["expectations"].items()},
            **row["figures"],
        }
        for row in map(json.loads, (tmp_path / "out/runs.jsonl").read_text().splitlines())
    ]
    assert len(expected) == 1048
    assert [{name: value for name, value in row.items() if value is not None} for row in arrow.to_pylist()] == expected
