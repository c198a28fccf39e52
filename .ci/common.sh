# What `run`, `full` and `package` share. They source it in the root of the repository.
target=$(cargo metadata --no-deps --format-version 1 | sed 's/.*"target_directory":"\([^"]*\)".*/\1/')

step() {
    printf '\n== %s (after %d s)\n' "$1" "$SECONDS"
}

# Installs Debian's package $2 unless the command $1 is there.
need() {
    command -v "$1" >/dev/null || { apt-get update && apt-get install -y "$2"; } >/dev/null
}

# Puts the Python tools of the file $1 on the PATH.
use_python_tools() {
    [ -x "$target/python/bin/pip" ] || python3 -m venv "$target/python"
    "$target/python/bin/pip" install --quiet --disable-pip-version-check --no-compile --requirement "$1"
    export PATH="$target/python/bin:$PATH"
}

# Enters the folder of the page, and installs what its tests need.
enter_page() {
    need chromium chromium
    cd tools/viewer/web
    npm ci --no-audit --no-fund
}

# One command builds all that is optimized. The long checks select the whole workspace too, so they get the same
# features and build nothing again.
use_release() {
    cargo build --release --workspace --bin swarm-sim \
        --test thousand_storms --test defects --test timelines --test gossip --test instructions
    export PATH="$target/release:$PATH" SWARM_SIM="$target/release/swarm-sim"
}
