"""Adds two replicas for a sale, once.

The bug: after a lost answer it adds them again, because the write is not idempotent.
"""

import sys
import tempfile
from pathlib import Path

import docker

done, target = (Path(tempfile.gettempdir()) / name for name in ["done", "target"])
if not done.exists():
    web = docker.from_env().services.get("web")
    if sys.argv[1] == "buggy" or not target.exists():
        target.write_text(str(web.attrs["Spec"]["Mode"]["Replicated"]["Replicas"] + 2))
    web.scale(int(target.read_text()))
    done.touch()
