"""Runs the shards of a sweep on the workers of HyperQueue: python hyperqueue_sweep.py FOLDER [WORKERS]

`swarm-sim sweep SCENARIO --plan FOLDER` has written the shards. All workers need `swarm-sim`, and must see the folder.
With a number of workers, they are started on this machine; without, those of the running server do the work.
"""

from __future__ import annotations

import sys
from pathlib import Path

from hyperqueue import Client, Job, LocalCluster
from hyperqueue.cluster import WorkerConfig

ATTEMPTS = 5


def missing(folder: Path) -> list[Path]:
    """The shards without a result."""
    return [shard for shard in sorted(folder.glob("shard-*.json")) if not shard.with_suffix(".jsonl").exists()]


def work(client: Client, folder: Path) -> None:
    # A shard is written atomically, so that those of a lost worker are simply run again.
    for _ in range(ATTEMPTS):
        job = Job(max_fails=None)
        for shard in missing(folder):
            job.program(
                ["swarm-sim", "sweep", "--jobs", "1", "--shard", str(shard)],
                stdout=None,
                stderr=shard.with_suffix(".err"),
            )
        if not job.tasks:
            return
        client.wait_for_jobs([client.submit(job)], raise_on_error=False)
        print(f"{len(missing(folder))} shards are left", flush=True)
    sys.exit("some shards fail again and again: their `.err` files say why")


def main(folder: Path, workers: int | None) -> None:
    if workers is None:
        work(Client(), folder)
        return
    with LocalCluster() as cluster:
        for _ in range(workers):
            cluster.start_worker(WorkerConfig(cores=1))
        work(cluster.client(), folder)


if __name__ == "__main__":
    main(Path(sys.argv[1]).absolute(), int(sys.argv[2]) if len(sys.argv) > 2 else None)
