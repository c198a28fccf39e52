"""Reads the defects, and plants them in a copy of the repository."""

import os
import subprocess
from dataclasses import dataclass
from pathlib import Path

import tomllib

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[1]
EXAMPLE = "first_failure"


class SetupError(Exception):
    """The defects cannot be measured."""


@dataclass(frozen=True)
class Defect:
    """A replacement in a source file, which has no effect until its switch is on."""

    name: str
    description: str
    file: str
    old: str
    new: str


def read_defects() -> dict[str, Defect]:
    """All defects by name."""
    defects: dict[str, Defect] = {}
    for path in sorted(HERE.glob("defects/*.toml")):
        try:
            listed = [Defect(**table) for table in tomllib.loads(path.read_text("utf-8"))["defect"]]
        except (tomllib.TOMLDecodeError, KeyError, TypeError) as error:
            raise SetupError(f"{path}: {error}; tests/mutants/README.md shows the format") from error
        for defect in listed:
            switch = f'crate::mutant("{defect.name}")'
            if defect.name in defects:
                raise SetupError(f"{path}: the name {defect.name} is taken; choose another")
            if switch not in defect.new:
                raise SetupError(f"{path}: `new` of {defect.name} must use {switch}")
            if not (ROOT / defect.file).is_file():
                raise SetupError(f"{path}: {defect.file} does not exist; update `file` of {defect.name}")
            defects[defect.name] = defect
    if not defects:
        raise SetupError(f"{HERE / 'defects'} has no defects")
    return defects


def patched_files(defects: list[Defect]) -> dict[str, str]:
    """The text of each file in which the copy differs from the repository."""
    library = "sim-core/src/lib.rs"
    files = {}
    for file in sorted({library, *(defect.file for defect in defects)}):
        files[file] = patch((ROOT / file).read_text("utf-8"), [defect for defect in defects if defect.file == file])
    files[library] += "\nmod switch;\nuse switch::mutant;\n"
    files["sim-core/src/switch.rs"] = (HERE / "switch.rs").read_text("utf-8")
    files[f"scenarios/storms/examples/{EXAMPLE}.rs"] = (HERE / f"{EXAMPLE}.rs").read_text("utf-8")
    return files


def patch(source: str, defects: list[Defect]) -> str:
    """Applies the replacements of one file. Each refers to the original text, so their order does not matter."""
    patched, end = "", 0
    for defect in sorted(defects, key=lambda defect: source.find(defect.old)):
        count, start = source.count(defect.old), source.find(defect.old)
        if count != 1 or start < end:
            problem = "overlaps that of another defect" if count == 1 else f"occurs {count} times instead of once"
            raise SetupError(f"{defect.file}: `old` of {defect.name} {problem}; update it in tests/mutants/defects")
        patched += source[end:start] + defect.new
        end = start + len(defect.old)
    return patched + source[end:]


def sync(copy: Path, patched: dict[str, str]) -> None:
    """Brings the copy up to date. Unchanged files keep their modification times, so Cargo does not rebuild them."""
    names = {name for name in repository_files() if not (ROOT / name).is_relative_to(copy.parent)} | patched.keys()
    # In reverse order, the files of a folder come before the folder.
    for path in sorted(copy.rglob("*"), reverse=True):
        if path.is_symlink() or path.is_file():
            if path.relative_to(copy).as_posix() not in names:
                path.unlink()
        elif not any(path.iterdir()):
            path.rmdir()
    for name in names:
        original, path = ROOT / name, copy / name
        path.parent.mkdir(parents=True, exist_ok=True)
        if original.is_symlink():
            update_link(path, original.readlink())
        else:
            update_file(path, patched[name].encode() if name in patched else original.read_bytes())


def repository_files() -> list[str]:
    """The files and symbolic links that Git does not ignore, whether they are committed or not."""
    listing = subprocess.check_output(["git", "ls-files", "-z", "--cached", "--others", "--exclude-standard"], cwd=ROOT)
    return [name for name in os.fsdecode(listing).split("\0") if (ROOT / name).is_file() or (ROOT / name).is_symlink()]


def update_link(path: Path, destination: Path) -> None:
    if not path.is_symlink() or path.readlink() != destination:
        path.unlink(missing_ok=True)
        path.symlink_to(destination)


def update_file(path: Path, content: bytes) -> None:
    if path.is_symlink() or not path.exists() or path.read_bytes() != content:
        path.unlink(missing_ok=True)
        path.write_bytes(content)
