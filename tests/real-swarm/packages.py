"""Unpacks Debian's Docker Engine into a folder. The system's packages and package lists stay as they are."""

from __future__ import annotations

import fcntl
import platform
import shutil
import tempfile
from pathlib import Path

from processes import Failure, run

ENGINE_RELEASE = "trixie"
ENGINE = ["docker.io", "docker-cli", "containerd"]
# These come from the system's own release, since some of a newer one need a newer C library.
SUPPORT = [
    *["runc", "libseccomp2", "tini", "busybox-static", "docker-registry"],
    *["iptables", "libxtables12", "libip4tc2", "libip6tc2", "libmnl0", "libnftnl11"],
    *["libnetfilter-conntrack3", "libnfnetlink0"],
]
KEYRING = "/usr/share/keyrings/debian-archive-keyring.gpg"


def install(folder: Path) -> None:
    """Fills the folder, unless it has these packages already. A second caller waits for the first."""
    folder.parent.mkdir(parents=True, exist_ok=True)
    with folder.with_suffix(".lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        unpack(folder)


def unpack(folder: Path) -> None:
    system = platform.freedesktop_os_release()
    release = system.get("VERSION_CODENAME", "")
    if system["ID"] != "debian" or release not in ("bookworm", ENGINE_RELEASE):
        raise Failure(f"the packages need Debian 12 or 13, and this is {system['PRETTY_NAME']}")
    wanted = [f"{name}/{ENGINE_RELEASE}" for name in ENGINE] + [f"{name}/{release}" for name in SUPPORT]
    receipt = folder / "packages.txt"
    if receipt.exists() and receipt.read_text().split() == wanted:
        return
    print(f"unpacking Docker Engine into {folder}", flush=True)
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir(parents=True)
    with tempfile.TemporaryDirectory() as downloads:
        for package in download(wanted, release, Path(downloads)):
            run("dpkg", "--extract", package, folder)
    for name in ("iptables", "ip6tables"):
        (folder / "usr/sbin" / name).symlink_to("xtables-nft-multi")
    receipt.write_text("\n".join(wanted) + "\n")


def download(wanted: list[str], release: str, folder: Path) -> list[Path]:
    """Asks the system's mirror, with package lists of its own."""
    mirrors = run("apt-get", "indextargets", "--no-release-info", "--format", "$(REPO_URI)", f"Release: {release}")
    if not mirrors:
        raise Failure(f"apt has no source for {release}")
    source = f"deb [signed-by={KEYRING} target=Packages] {mirrors.split()[0]}"
    (folder / "sources.list").write_text("".join(f"{source} {name} main\n" for name in {release, ENGINE_RELEASE}))
    for name in ("lists", "cache", "parts"):
        (folder / name).mkdir()
    apt = [
        "apt-get",
        f"-oDir::Etc::SourceList={folder}/sources.list",
        f"-oDir::Etc::SourceParts={folder}/parts",
        f"-oDir::State::Lists={folder}/lists",
        f"-oDir::Cache={folder}/cache",
    ]
    run(*apt, "update", "--error-on=any", limit=600)
    run(*apt, "download", *wanted, cwd=folder, limit=600)
    return sorted(folder.glob("*.deb"))


def environment(folder: Path) -> dict[str, str]:
    """The variables with which the unpacked programs run."""
    extensions = next(folder.glob("usr/lib/*/xtables"))
    return {
        "PATH": f"{folder}/usr/sbin:{folder}/usr/bin:/usr/sbin:/usr/bin:/sbin:/bin",
        "LD_LIBRARY_PATH": str(extensions.parent),
        "XTABLES_LIBDIR": str(extensions),
    }


def busybox(folder: Path) -> Path:
    return next(path for path in (folder / "bin/busybox", folder / "usr/bin/busybox") if path.exists())
