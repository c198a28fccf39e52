"""Runs the `swarm-sim` on the PATH with typical work, for profile-guided optimization of the released binaries.

`.ci/package` has maturin call it. Its commands differ from those of the goals.
"""

from __future__ import annotations

import subprocess
import tempfile
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
SHOP = "-c examples/shop/docker-stack.yml --was examples/shop/deployed.yml --images examples/shop/images.yml"
COMMANDS = [
    "test scenarios/library",
    "run traefik-update --report run.html",
    "run request-chain",
    "run hundred-nodes-mesh --format json",
    "run kubernetes-update --also kubernetes",
    "why shop shop_app",
    "sweep worker-failure --seeds 0..100",
    "storm --seeds 1000..1004",
    f"plan {SHOP}",
    "audit examples/shop/docker-stack.yml",
]


def main() -> None:
    for command in COMMANDS:
        words = [ROOT / word if "/" in word else word for word in command.split()]
        with tempfile.TemporaryDirectory() as folder:
            ended = subprocess.run(["swarm-sim", *words], cwd=folder, capture_output=True, check=False)
        # Plans and audits find problems.
        if ended.returncode not in (0, 1):
            raise RuntimeError(f"{command} ended with {ended.returncode}:\n{ended.stderr.decode()}")


if __name__ == "__main__":
    main()
