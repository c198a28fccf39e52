"""What a recording says about the subject of an expectation: its values, such as `running`, over time."""

from __future__ import annotations

from typing import NamedTuple

from recording import CommandResult, Recording, Sample, State, Store, Task
from script import Subject

# A longer time between two samples counts as not seen.
GAP_MAX = 5
INSTANT = 0.0001
DATA_FROM_WORST = ["damaged", "empty", "older", "kept"]

# A subject that does not exist has no values, and so meets no condition.
Values = dict[str, int | str | list[str] | None]


class Period(NamedTuple):
    """From `first` until just before `end`. The values are None if nothing was seen."""

    first: float
    end: float
    values: Values | None


def periods(subject: Subject, recording: Recording) -> list[Period]:
    """Covers all time from zero on."""
    if subject["kind"] == "command":
        return command_periods(subject["ids"], recording)
    history = History(recording)
    samples = recording["samples"]
    found = [Period(0, samples[0]["first"] if samples else recording["end"], None)]
    for index, sample in enumerate(samples):
        first = sample["first"]
        if subject["kind"] == "task" and index > 0:
            for values in history.replaced(subject, samples[index - 1]["state"]["store"], sample["state"]["store"]):
                found.append(Period(first, first + INSTANT, values))
                first += INSTANT
        end = samples[index + 1]["first"] if index + 1 < len(samples) else recording["end"]
        is_seen = end - sample["last"] <= GAP_MAX or is_unchanged(subject, sample, samples[index + 1 :])
        seen_until = end if is_seen else sample["last"] + INSTANT
        found.append(Period(first, seen_until, history.values(subject, sample["state"])))
        found.append(Period(seen_until, end, None))
    found.append(Period(recording["end"], float("inf"), None))
    return [period for period in found if period.first < period.end]


def is_unchanged(subject: Subject, sample: Sample, later: list[Sample]) -> bool:
    """Tasks never return to an earlier state, so if a leader lists the same ones after a gap, they have not changed."""
    listed = next((other["state"]["store"] for other in later if other["state"]["leader"]), None)
    store = sample["state"]["store"]
    if subject["kind"] not in ("service", "task") or not listed:
        return False
    if subject["kind"] == "task":
        return tasks_of_replica(listed, replica_name(subject)) == tasks_of_replica(store, replica_name(subject))
    return listed["tasks"] == store["tasks"] and listed["services"] == store["services"]


def command_periods(ids: list[int], recording: Recording) -> list[Period]:
    results = [result for result in recording["commands"] if result["id"] in ids]
    if any(result.get("is_detached") for result in results):
        return [Period(0, float("inf"), None)]
    began = min((result["began"] for result in results), default=recording["end"])
    ends = [result["ended"] for result in results if result["ended"] is not None]
    found = [Period(0, began, {"outcome": "has not begun"})]
    if len(ends) < len(ids):
        waiting = Period(began, recording["end"], {"outcome": "waits"})
        return [*found, waiting, Period(recording["end"], float("inf"), None)]
    return [*found, Period(began, max(ends), {"outcome": "waits"}), Period(max(ends), float("inf"), outcome(results))]


def outcome(results: list[CommandResult]) -> Values:
    words = {"succeeds" if result["exit_code"] == 0 else "fails" for result in results}
    outputs = [result["output"] for result in results]
    return {"outcome": " and ".join(sorted(words)), "output": "".join(outputs), "each_output": outputs}


class History:
    """What a single state may not tell yet: the host of each node, and the task of each container."""

    def __init__(self, recording: Recording) -> None:
        self.hosts: dict[str | None, str] = {}
        self.tasks: dict[str, Task] = {}
        for sample in recording["samples"]:
            store = sample["state"]["store"]
            self.hosts.update({node["id"]: node["host"] for node in store["nodes"] if node["host"]})
            self.tasks.update({task["container"]: task for task in store["tasks"] if task["container"]})
        reports = recording["samples"][-1]["state"]["data"] if recording["samples"] else []
        reporters = [self.tasks.get(report["container"]) for report in reports]
        self.services_with_data = {task["service"] for task in reporters if task}

    def values(self, subject: Subject, state: State) -> Values:
        match subject["kind"]:
            case "service":
                return self.of_service(subject["name"], state)
            case "node":
                return self.of_node(subject["name"], subject["number"], state)
            case "task":
                return self.of_task(newest_task(state["store"], replica_name(subject)))
            case _:
                ready = sum(node["status"] == "ready" for node in state["store"]["nodes"])
                return {"leader": state["leader"], "ready": ready}

    def of_service(self, name: str, state: State) -> Values:
        values: Values = {}
        if state["alive"] is not None:
            alive = sum(services.count(name) for services in state["alive"].values())
            # A program reports a moment after its container has started.
            lacks_data = alive > 0 and name not in self.services_with_data
            values["alive_on"] = sorted(host for host, names in state["alive"].items() for own in names if own == name)
            values |= {"alive": alive, "data": "none" if lacks_data else self.data(name, state)}
        tasks = [task for task in state["store"]["tasks"] if task["service"] == name]
        for service in state["store"]["services"]:
            if service["name"] == name:
                values |= {
                    "running": sum(map(is_running, tasks)),
                    "running_on": sorted(self.hosts.get(task["node"], "") for task in tasks if is_running(task)),
                    "pending": sum(is_wanted(task) and not task["node"] for task in tasks),
                    "tasks": len(tasks),
                    "completed": service["completed"],
                    "replicas": service["replicas"],
                    "update": service["update"],
                }
        return values

    def data(self, service: str, state: State) -> str:
        """Follows the copy of the data of each replica from task to task."""
        copies: dict[int | str | None, str] = {}
        losses: dict[int | str | None, str] = {}
        for report in state["data"]:
            task = self.tasks.get(report["container"])
            if not task or task["service"] != service:
                continue
            replica = task["slot"] or task["node"]
            if report["damages"]:
                return "damaged"
            if copies.get(replica, report["copy"]) != report["copy"]:
                losses[replica] = "empty" if report["is_new"] else "older"
            copies[replica] = report["copy"]
        return min(losses.values(), key=DATA_FROM_WORST.index, default="kept")

    def of_node(self, host: str, number: int | None, state: State) -> Values:
        values: Values = {"status": "none"}
        if state["alive"] is not None:
            values["alive"] = len(state["alive"].get(host, []))
        ids = [node for node, its_host in self.hosts.items() if its_host == host]
        wanted = ids[number - 1 : number] if number else ids
        nodes = [node for node in state["store"]["nodes"] if node["id"] in wanted]
        if nodes:
            node = nodes[-1]
            values |= {"status": node["status"], "availability": node["availability"], "manager": node["manager"]}
            values["running"] = sum(is_running(task) and task["node"] == node["id"] for task in state["store"]["tasks"])
        return values

    def of_task(self, task: Task | None) -> Values:
        if not task:
            return {}
        node = self.hosts.get(task["node"])
        return {"state": task["state"], "desired": task["desired"], "node": node, "error": task["error"]}

    def replaced(self, subject: Subject, before: Store, after: Store) -> list[Values]:
        """The values of the replica's tasks that have failed and got a successor between two samples.

        Such a task is still the newest one until the orchestrator has reacted, which is too short to be sampled.
        """
        older = [task["id"] for task in tasks_of_replica(before, replica_name(subject))[:-1]]
        tasks = [task for task in tasks_of_replica(after, replica_name(subject))[:-1] if task["id"] not in older]
        return [
            self.of_task({**task, "desired": "running"}) for task in tasks if task["state"] in ("failed", "rejected")
        ]


def replica_name(subject: Subject) -> str:
    return f"{subject['name']}.{subject['replica']}"


def is_wanted(task: Task) -> bool:
    """The tasks of a job are meant to complete."""
    return task["desired"] in ("running", "complete")


def is_running(task: Task) -> bool:
    return is_wanted(task) and task["state"] == "running"


def host_of(store: Store, task: Task) -> str | None:
    return next((node["host"] for node in store["nodes"] if node["id"] == task["node"]), None)


def tasks_of_replica(store: Store, name: str) -> list[Task]:
    """The tasks of a replica such as `web.2` or `agent.w1`, from old to new."""
    tasks = [task for task in store["tasks"] if name.startswith(f"{task['service']}.")]
    return [
        task for task in tasks if name[len(task["service"]) + 1 :] in (str(task["slot"] or 0), host_of(store, task))
    ]


def newest_task(store: Store, name: str) -> Task | None:
    tasks = tasks_of_replica(store, name)
    return tasks[-1] if tasks else None
