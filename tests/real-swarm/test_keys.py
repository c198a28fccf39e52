"""A new key of the scenario format must be played or refused, and never ignored."""

from __future__ import annotations

import json
import os
from pathlib import Path

from processes import run

KNOWN_KEYS = Path(__file__).parent / "resolver/keys.txt"


def test_the_resolver_knows_every_key() -> None:
    schema = json.loads(run(os.environ["SWARM_SIM"], "schema"))
    tables = {"scenario": schema, **schema["definitions"]}
    lines = [f"{name}: {' '.join(table.get('properties', {}))}" for name, table in tables.items()]
    if os.environ.get("UPDATE_EXPECT"):
        KNOWN_KEYS.write_text("".join(f"{line}\n" for line in lines))
    assert lines == KNOWN_KEYS.read_text().splitlines(), "play or refuse new keys, then set UPDATE_EXPECT=1"
