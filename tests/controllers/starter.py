"""Starts each service that has the label `start`.

The bug, of the kind of crazy-max/swarm-cronjob#422: it acts only on events, and never looks at one again.
"""

import sys
import tempfile
from datetime import datetime
from pathlib import Path

import docker

client = docker.from_env()
if sys.argv[1] == "buggy":
    cursor = Path(tempfile.gettempdir()) / "cursor"
    since = int(cursor.read_text()) if cursor.exists() else 1
    until = int(datetime.fromisoformat(client.info()["SystemTime"]).timestamp())
    events = list(client.events(since=since, until=until, filters={"type": "service", "event": "create"}, decode=True))
    cursor.write_text(str(until))
    services = [client.services.get(event["Actor"]["ID"]) for event in events]
else:
    services = client.services.list()
for service in services:
    spec = service.attrs["Spec"]
    if "start" in spec["Labels"] and spec["Mode"]["Replicated"]["Replicas"] == 0:
        service.scale(1)
