"""Plays one script on real engines, and returns its recording. This runs inside the namespaces of `isolation`."""

from __future__ import annotations

import copy
import threading
import time
from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import NamedTuple

from clients import Clients
from faults import Faults
from judge import LATE
from maintenance import Operator
from processes import Failure
from recording import Recording
from sampler import Sampler
from script import Script, needs_containers, timeline_digest
from stage import Stage

# A state that is expected in a window of at most so many seconds needs faster sampling.
SHORT_WINDOW = 1


class Step(NamedTuple):
    at: float
    act: Callable[[], None]


def play(script: Script, beside: Path, folder: Path, logs: Path) -> Recording:
    """`beside` has the files that commands name, `folder` gets the disks of the hosts, and `logs` their logs."""
    return Player(script, beside, folder, logs).play()


class Player:
    def __init__(self, script: Script, beside: Path, folder: Path, logs: Path) -> None:
        self.script = script
        watches_containers = "rounds" in script or any(map(needs_containers, script["expectations"]))
        self.sampler = Sampler(watches_containers)
        self.stage = Stage(script, folder, logs, self.sampler.add_data)
        self.clients = Clients(self.stage, self.sampler, beside)
        self.faults = Faults(self.stage, self.sampler)
        self.lag = 0.0
        self.errors: list[str] = []
        threading.excepthook = lambda thread: self.errors.append(repr(thread.exc_value))

    def play(self) -> Recording:
        self.stage.set_up()
        machines = list(self.stage.machines.values())
        self.sampler.start(machines)
        if self.script["cluster"]["start"] == "off":
            self.faults.act_on_hosts({"kind": "crash", "hosts": []}, machines)
            time.sleep(1)
        self.sampler.begin()
        for step in self.steps():
            self.sleep_until(step.at)
            self.lag = max(self.lag, self.sampler.now() - step.at)
            self.sampler.expect_changes()
            step.act()
        self.sleep_until(self.script["until"] + LATE + 1)
        if self.errors:
            raise Failure(f"a thread of the player has failed: {self.errors[0]}")
        return self.recording()

    def steps(self) -> list[Step]:
        """Commands have threads of their own, and at the same time they come after faults."""
        steps = []
        for expectation in self.script["expectations"]:
            if expectation["form"] == "sometimes" and expectation["last"] - expectation["first"] <= SHORT_WINDOW:
                steps.append(Step(expectation["first"], partial(self.sampler.hurry, SHORT_WINDOW + 2)))
        for at in {step["at"] for step in self.script["faults"]}:
            together = [step for step in self.script["faults"] if step["at"] == at]
            steps.append(Step(at, partial(self.faults.apply, together)))
        for client in self.script["clients"]:
            steps.append(
                Step(client["at"], threading.Thread(target=self.clients.run, args=(client,), daemon=True).start)
            )
        for entry in self.script.get("rounds", []):
            operator = Operator(entry, self.stage, self.sampler)
            steps.append(Step(entry["at"], threading.Thread(target=operator.run, daemon=True).start))
        return sorted((step for step in steps if step.at <= self.script["until"]), key=lambda step: step.at)

    def sleep_until(self, at: float) -> None:
        time.sleep(max(0, at - self.sampler.now()))

    def recording(self) -> Recording:
        with self.sampler.lock:
            samples = [copy.copy(sample) for sample in self.sampler.samples]
        return Recording(
            scenario=self.script["name"],
            timeline=timeline_digest(self.script),
            engine=self.stage.engine_version,
            end=self.sampler.now(),
            lag=round(self.lag, 3),
            notes=self.faults.notes,
            samples=samples,
            commands=copy.deepcopy(self.clients.results),
        )
