"""Fails if a public signature of the library has a type of the workspace that has no path in `swarm_sim`.

python3 tests/tidy/nameable.py
"""

from __future__ import annotations

import json
import os
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

Json = dict[str, Any]
# Where an item is defined, and its kind.
Key = tuple[str, str]
# The packages that define what the library exports.
HOMES = "swarm-sim sim-core scenarios storms reports stacks docker-api docker-commands kubernetes side-by-side"
# Users name these through a dependency of their own.
FOREIGN = {"alloc", "core", "proptest", "serde_json", "std"}


def documented(checkout: Path, selection: str) -> dict[str, Json]:
    """Rustdoc's JSON for each selected library of a checkout, by the name of the crate."""
    flags = "-Z unstable-options --output-format json --document-hidden-items"
    environment = {**os.environ, "RUSTC_BOOTSTRAP": "1", "RUSTDOCFLAGS": flags}
    target = checkout / "target" / "api"
    command = ["cargo", "doc", "--lib", *selection.split(), "--target-dir", str(target)]
    subprocess.run(command, cwd=checkout, env=environment, check=True)
    return {file.stem: json.loads(file.read_text()) for file in sorted((target / "doc").glob("*.json"))}


def key_of(crate: Json, number: int) -> Key:
    known = crate["paths"].get(str(number), {"path": ["core"], "kind": "part"})
    return "::".join(known["path"]), known["kind"]


def is_hidden(item: Json) -> bool:
    return "doc(hidden)" in str(item["attrs"])


def mentioned(node: Any) -> Iterator[int]:
    """The types and traits in a signature."""
    if isinstance(node, dict) and "id" in node and "path" in node:
        yield node["id"]
    for part in node.values() if isinstance(node, dict) else node if isinstance(node, list) else []:
        yield from mentioned(part)


def used(crate: Json, item: Json) -> Iterator[Key]:
    """The types and traits in an item, and in its fields, variants and methods."""
    [(kind, inner)] = item["inner"].items()
    if kind == "module" or (kind == "impl" and inner["trait"]):
        return
    yield from (key_of(crate, number) for number in mentioned(inner))
    if isinstance(inner, dict):
        members = [number for name in ("impls", "items", "variants") for number in inner.get(name, [])]
        for fields in inner["kind"].values() if isinstance(inner.get("kind"), dict) else []:
            members += fields["fields"] if isinstance(fields, dict) else fields
        for member in (crate["index"].get(str(number)) for number in members):
            if member and not is_hidden(member):
                yield from used(crate, member)


def exported(crate: Json, item: Json) -> Iterator[Key]:
    """The members of a module, also those that it takes from a private one with `pub use module::*`."""
    for member in (crate["index"][str(own)] for own in item["inner"].get("module", {}).get("items", [])):
        if is_hidden(member):
            continue
        target = member["inner"].get("use", member)
        if target.get("is_glob") and str(target["id"]) in crate["index"]:
            yield from exported(crate, crate["index"][str(target["id"])])
        else:
            yield key_of(crate, target["id"])


def main() -> int:
    packages = " ".join(f"-p {name}" for name in HOMES.split())
    crates = documented(Path(__file__).parents[2], f"{packages} --no-deps --no-default-features --features proptest")
    items = {key_of(crate, item["id"]): (crate, item) for crate in crates.values() for item in crate["index"].values()}
    named, missing = set(), set()
    waiting = [("swarm_sim", "module")]
    while waiting:
        if (key := waiting.pop()) in named:
            continue
        named.add(key)
        crate, item = items[key]
        waiting += exported(crate, item)
    for key in named:
        for own in used(*items[key]):
            if own not in named and own[0].split("::")[0] not in FOREIGN:
                missing.add(f"error: swarm_sim does not export {own[0]}, which {key[0]} has in a signature")
    print(*sorted(missing), f"{len(named)} items are exported", sep="\n")
    return 1 if missing else 0


if __name__ == "__main__":
    sys.exit(main())
