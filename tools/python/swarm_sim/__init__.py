"""A deterministic simulator of Docker Swarm clusters.

>>> with Cluster(managers=3, workers=5) as swarm:
...     swarm.docker("service create --detach --name web --replicas 6 nginx")
...     swarm.run("10s")
...     swarm.crash("worker-2")
...     swarm.run("1m")
...     print(swarm.why("web.5"))
"""

from swarm_sim._answer import Answer, Checkup, Finding, Plan, Size, Survival, doctor, plan, size, survive
from swarm_sim._cluster import Cluster
from swarm_sim._program import Problem, SwarmSimError
from swarm_sim._run import Options, Run, run
from swarm_sim._series import Series
from swarm_sim._sweep import Sweep, sweep
from swarm_sim._untested import Untested

__all__ = [
    "Answer",
    "Checkup",
    "Cluster",
    "Finding",
    "Options",
    "Plan",
    "Problem",
    "Run",
    "Series",
    "Size",
    "Survival",
    "SwarmSimError",
    "Sweep",
    "Untested",
    "doctor",
    "plan",
    "run",
    "size",
    "survive",
    "sweep",
]
