"""The package has the public names of each release. `PIN_RELEASE=RELEASE` writes the new ones to `tests/compat`."""

import dataclasses
import inspect
import os
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import swarm_sim

COMPAT = Path(__file__).parents[3] / "tests/compat"


def items(name: str, value: Any) -> Iterator[str]:
    """A name, its members, and each way to pass an argument to it."""
    yield name
    if inspect.isclass(value):
        if dataclasses.is_dataclass(value):
            yield from (f"{name}.{field.name}" for field in dataclasses.fields(value))
        for member, inner in vars(value).items():
            if not member.startswith("_") or member in ("__init__", "__enter__", "_repr_html_"):
                yield from items(f"{name}.{member}", inner)
    elif inspect.isfunction(value):
        parameters = list(inspect.signature(value).parameters.values())
        variadic = (inspect.Parameter.VAR_POSITIONAL, inspect.Parameter.VAR_KEYWORD)
        named = [parameter for parameter in parameters if parameter.kind not in variadic]
        required = [parameter.name for parameter in named if parameter.default is parameter.empty]
        yield f"{name} requires ({', '.join(required)})"
        for place, parameter in enumerate(parameters):
            written = parameter.replace(annotation=parameter.empty)
            position = f" at {place}" if parameter.kind is parameter.POSITIONAL_OR_KEYWORD else ""
            yield f"{name} takes {written}{position}"


def pinned_items() -> list[str]:
    return [item for file in COMPAT.glob("*/python.txt") for item in file.read_text().splitlines()]


def test_the_package_keeps_its_names_and_parameters() -> None:
    today = [item for name in swarm_sim.__all__ for item in items(name, getattr(swarm_sim, name))]
    if release := os.environ.get("PIN_RELEASE"):
        file = COMPAT / release / "python.txt"
        file.unlink(missing_ok=True)
        earlier = set(pinned_items())
        file.write_text("".join(f"{item}\n" for item in today if item not in earlier))
    pinned = pinned_items()
    assert pinned
    assert [item for item in pinned if item not in today] == []
