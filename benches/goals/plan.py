"""Prints a stack of 20 services with 60 tasks, for the time of a plan that updates all of them.

python3 benches/goals/plan.py 1 > old.yml && python3 benches/goals/plan.py 2 > new.yml
time swarm-sim plan -c new.yml --was old.yml --stack shop --workers 17
"""

import json
import sys
from typing import Any


def application(number: int, version: str) -> dict[str, Any]:
    """Every second one has a route, and calls the next."""
    service: dict[str, Any] = {"image": f"shop/app{number}:{version}", "deploy": {"replicas": 3}, "networks": ["edge"]}
    if number % 2 == 0:
        service["environment"] = {"BACKEND_URL": f"http://app{number + 1}:8000"}
        service["deploy"]["labels"] = {
            f"traefik.http.routers.app{number}.rule": f"Host(`app{number}.example`)",
            f"traefik.http.services.app{number}.loadbalancer.server.port": "8000",
        }
    return service


services = {f"app{number}": application(number, sys.argv[1]) for number in range(20)}
print(json.dumps({"services": services, "networks": {"edge": {"external": True}}}, indent=2))
