"""Write the loop. Test it with: swarm-sim learn keep-them-running --program 'python3 loop.py'"""

import contextlib
import io
import json
import random
import sys
import traceback
from typing import Any


def reconcile(desired: Any, observed: Any, memory: Any, now: int) -> list[Any]:
    orders: list[Any] = []
    print(len(observed["containers"]), "of", desired["replicas"])

    # orders.append({"action": "start", "node": "node-1"})

    return orders


# The rest connects your function with swarm-sim. It needs no change.
def answer(line: str) -> str:
    call, printed = json.loads(line), io.StringIO()
    random.seed(line)
    try:
        with contextlib.redirect_stdout(printed):
            orders = reconcile(call["desired"], call["observed"], call["memory"], call["now"])
        result = {"orders": orders, "memory": call["memory"]}
        return json.dumps({**result, "log": printed.getvalue().splitlines()}, allow_nan=False)
    except Exception as error:
        frames = traceback.extract_tb(error.__traceback__)[1:]
        lines = [frame.lineno for frame in frames if frame.filename == __file__]
        result = {"error": f"{type(error).__name__}: {error}", "line": lines[-1] if lines else None}
        return json.dumps({**result, "log": printed.getvalue().splitlines()})


if __name__ == "__main__":
    for request in sys.stdin:
        print(answer(request), flush=True)
