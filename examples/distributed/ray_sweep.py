"""Runs the shards of a sweep on a Ray cluster: python ray_sweep.py FOLDER

`swarm-sim sweep SCENARIO --plan FOLDER` has written the shards. Each machine of the cluster needs `swarm-sim`, and
nothing else: a shard contains its scenario. Ray repeats the shards of a machine that is lost.
"""

from __future__ import annotations

import subprocess
import sys
import tempfile
from pathlib import Path

import ray


@ray.remote(max_retries=5)
def run(shard: bytes) -> bytes:
    """The results of a shard, as JSON Lines."""
    with tempfile.TemporaryDirectory() as folder:
        file = Path(folder) / "shard.json"
        file.write_bytes(shard)
        subprocess.run(["swarm-sim", "sweep", "--jobs", "1", "--shard", str(file)], check=True)
        return file.with_suffix(".jsonl").read_bytes()


def main(folder: Path) -> None:
    shards = [shard for shard in sorted(folder.glob("shard-*.json")) if not shard.with_suffix(".jsonl").exists()]
    ray.init()
    waiting = {run.remote(shard.read_bytes()): shard for shard in shards}
    while waiting:
        [done], _ = ray.wait(list(waiting))
        shard = waiting.pop(done)
        # Renamed when it is complete, because a result that exists is not run again.
        partial = shard.with_suffix(".partial")
        partial.write_bytes(ray.get(done))
        partial.replace(shard.with_suffix(".jsonl"))
        print(f"{shard.name} is done, {len(waiting)} left", flush=True)


if __name__ == "__main__":
    main(Path(sys.argv[1]))
