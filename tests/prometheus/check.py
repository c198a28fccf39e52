"""Imports reports into a real Prometheus, and compares its answers with our own tables.

Usage: check.py PROGRAM, with `prometheus` and `promtool` on the PATH. Each server listens on loopback, and scrapes
nothing.
"""

from __future__ import annotations

import csv
import http.client
import json
import math
import socket
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from contextlib import closing, contextmanager
from dataclasses import dataclass
from pathlib import Path
from urllib.parse import urlencode

SCENARIOS = Path(__file__).parents[1] / "testdata/exports"
START_DATE, START_SECONDS = "2026-01-01T09:00:00+09:00", 1_767_225_600


@dataclass(frozen=True)
class Imported:
    """A report, and the server that has its metrics. Times are seconds since `START_SECONDS`."""

    report: Path
    port: int

    def rows(self, table: str, start: float = 0, end: float = math.inf) -> list[dict[str, str]]:
        """The rows of the steps between two times."""
        with (self.report / f"{table}.csv").open(newline="", encoding="utf-8") as file:
            return [row for row in csv.DictReader(file) if start < int(row["end_ns"]) / 1e9 <= end]

    def query(self, query: str, at: float) -> float:
        with closing(http.client.HTTPConnection("127.0.0.1", self.port, timeout=60)) as connection:
            connection.request("GET", "/api/v1/query?" + urlencode({"query": query, "time": START_SECONDS + at}))
            answer = json.load(connection.getresponse())
        assert answer["status"] == "success" and len(answer["data"]["result"]) == 1, f"{query} at {at} s: {answer}"
        return float(answer["data"]["result"][0]["value"][1])

    def expect(self, query: str, at: float, expected: float) -> None:
        seen = self.query(query, at)
        assert math.isclose(seen, expected, rel_tol=1e-4), f"{query} at {at} s is {seen}, not {expected}"


@contextmanager
def imported(scenario: str, *flags: str, start: str = START_DATE) -> Iterator[Imported]:
    """Runs a scenario, and serves its metrics as the manual says."""
    with tempfile.TemporaryDirectory() as name:
        report, data, log = (Path(name) / part for part in ["report", "data", "log"])
        run = [sys.argv[1], "run", str(SCENARIOS / scenario), "--no-advice", "--no-tie-check", *flags]
        subprocess.run([*run, f"--report={report}", f"--start-time={start}"], check=True, stdout=subprocess.DEVNULL)
        backfill = ["promtool", "tsdb", "create-blocks-from", "--quiet", "--max-block-duration=8760h", "openmetrics"]
        subprocess.run([*backfill, report / "metrics.txt", data], check=True)
        port = free_port()
        serve = ["prometheus", "--config.file=/dev/null", f"--web.listen-address=127.0.0.1:{port}"]
        storage = [f"--storage.tsdb.path={data}", "--storage.tsdb.retention.time=100y"]
        with log.open("w") as output, subprocess.Popen([*serve, *storage], stderr=output) as server:
            try:
                wait_until_ready(server, log)
                yield Imported(report, port)
            finally:
                server.kill()


def free_port() -> int:
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        return int(probe.getsockname()[1])


def wait_until_ready(server: subprocess.Popen[bytes], log: Path) -> None:
    """Reads the log instead of polling the port, which another program could have taken."""
    deadline = time.monotonic() + 120
    while "Server is ready" not in log.read_text():
        assert server.poll() is None and time.monotonic() < deadline, log.read_text()
        time.sleep(0.1)


def window(seconds: int) -> str:
    """A range with the samples at both ends. Prometheus 3 leaves out one that is exactly at the start."""
    return f"[{seconds}s1ms]"


def check_rates(run: Imported, seconds: int, ends: range) -> None:
    for end in ends:
        rows = run.rows("traffic", end - seconds, end)
        for column in ["sent", "answered", "late", "failed", "retried"]:
            expected = sum(int(row[column]) for row in rows) / seconds
            run.expect(f"sum(rate(swarm_sim_requests_{column}_total{window(seconds)}))", end, expected)


def check_latency(run: Imported, step: int) -> None:
    """The mean is exact, and an estimated quantile is in the bucket that has our own percentile."""
    rows = [row for row in run.rows("traffic") if row["answered"] != "0" and int(row["end_ns"]) / 1e9 % step == 0]
    assert len({row["latency_p99_ns"] for row in rows}) > 2
    for row in rows:
        end = int(row["end_ns"]) / 1e9
        total, count, buckets = (
            f'rate(swarm_sim_request_latency_seconds_{part}{{traffic="{row["traffic"]}"}}{window(step)})'
            for part in ["sum", "count", "bucket"]
        )
        run.expect(f"{total} / {count}", end, int(row["latency_mean_ns"]) / 1e9)
        bounds = [(int(each["above_ns"]), int(each["up_to_ns"])) for each in run.rows("latency", end - step, end)]
        for percent in [50, 90, 99]:
            ours = int(row[f"latency_p{percent}_ns"])
            low, high = next((low, high) for low, high in bounds if low < ours <= high)
            # Just below the quantile, so that rounding cannot move it past the last answer of a bucket.
            seen = run.query(f"histogram_quantile({percent / 100 - 1e-7}, {buckets})", end) * 1e9
            assert low <= seen <= high, f"p{percent} at {end} s is {seen} ns, ours {ours} ns"


def check_gauges(run: Imported, times: range) -> None:
    for at in times:
        for table, column, metric in [
            ("services", "alive", "tasks_running"),
            ("services", "queue_length", "service_queue_length"),
            ("nodes", "alive", "node_tasks_running"),
            ("nodes", "reserved_cpus", "node_reserved_cpus"),
            ("cluster", "term", "raft_term"),
        ]:
            rows = run.rows(table, end=at)
            latest = [float(row[column]) for row in rows if row["end_ns"] == rows[-1]["end_ns"]]
            run.expect(f"sum(swarm_sim_{metric})", at, sum(latest))


def check_nothing_is_dropped(run: Imported, end: int) -> None:
    lines = (run.report / "metrics.txt").read_text(encoding="utf-8").splitlines()
    names = [line.split(" ")[0].split("{")[0] for line in lines if not line.startswith("#")]
    for name in set(names):
        run.expect(f"sum(count_over_time({name}{window(end)}))", end, names.count(name))


def main() -> None:
    with imported("twenty-minutes.yaml") as run:
        assert run.query("sum(rate(swarm_sim_requests_failed_total[1m]))", 90) > 1
        check_rates(run, 60, range(60, 1201, 30))
        check_gauges(run, range(60, 1201, 60))
        check_nothing_is_dropped(run, 1200)
    with imported("twenty-minutes.yaml", "--step=30s") as run:
        check_latency(run, 30)
    with imported("mixed.yaml", "--step=9s") as run:
        check_rates(run, 18, range(18, 91, 9))
        check_latency(run, 9)
        check_gauges(run, range(9, 91, 9))
        check_nothing_is_dropped(run, 95)
    # These steps are longer than the lookback of Prometheus.
    with imported("twenty-minutes.yaml", "--step=15m", "--until=3h") as run:
        check_rates(run, 1800, range(1800, 10801, 900))
        check_gauges(run, range(900, 10801, 170))
    with imported("mixed.yaml", start="ends-now") as run:
        sent = sum(int(row["sent"]) for row in run.rows("traffic"))
        run.expect("sum(swarm_sim_requests_sent_total)", time.time() - START_SECONDS, sent)
    print("Prometheus agrees with the tables")


if __name__ == "__main__":
    main()
