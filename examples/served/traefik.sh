#!/usr/bin/env bash
# Lets a real Traefik discover the services of a simulated swarm. Needs `traefik` 3, `curl`, `docker` and `swarm-sim`.
# Traefik's API listens on the loopback port in the argument, by default 18080. No request is sent to a task.
set -euo pipefail
api=127.0.0.1:${1:-18080}
folder=$(mktemp -d)
trap 'kill $(jobs -p) 2>/dev/null; wait; rm -rf "$folder"' EXIT
swarm-sim serve --workers 3 --speed 0 --sockets "$folder/sockets" >"$folder/address" &
until [ -s "$folder/address" ]; do kill -0 $! && sleep 0.1 || exit 1; done
eval "$(cat "$folder/address")"

cat >"$folder/traefik.yaml" <<END
global: { checkNewVersion: false, sendAnonymousUsage: false }
api: { insecure: true }
entryPoints: { traefik: { address: "$api" }, web: { address: "127.0.0.1:0" } }
providers:
  providersThrottleDuration: 100ms
  swarm: { endpoint: "$DOCKER_HOST", exposedByDefault: false, network: front, refreshSeconds: 1 }
END
traefik --configFile="$folder/traefik.yaml" >"$folder/log" 2>&1 &
traefik=$!

addresses() { { grep -oE '[0-9]+(\.[0-9]+){3}' || true; } | sort -u; }
# The addresses of the tasks that should run, and those to which Traefik would send requests.
tasks() {
    docker service ps --quiet --filter desired-state=running "$1" |
        xargs docker inspect --type task --format '{{range .NetworksAttachments}}{{.Addresses}}{{end}}' | addresses
}
servers() { { curl --silent --noproxy '*' "http://$api/api/http/services/$1@swarm" || true; } | addresses; }
# expect STEP SERVICE COUNT ADDRESSES
expect() {
    [ "$(wc -w <<<"$4")" -eq "$3" ] || { echo "$1: the swarm has these addresses instead of $3: $4" >&2 && exit 1; }
    for _ in $(seq 150); do
        kill -0 "$traefik" 2>/dev/null || break
        if [ "$(servers "$2")" = "$4" ]; then echo "$1: $2 has $3 of $3 servers" && return; fi
        sleep 0.2
    done
    echo "$1: expected [$4] for $2, but Traefik has [$(servers "$2")]" >&2 && cat "$folder/log" >&2 && exit 1
}
create() {
    docker service create --detach --name "$1" --network front --constraint node.role==worker --replicas 3 \
        --label traefik.enable=true --label "traefik.http.services.$1.loadbalancer.server.port=80" "${@:2}" nginx >/dev/null
}

docker network create --driver overlay front >/dev/null
create web
create shop --label traefik.swarm.lbswarm=true
swarm-sim ctl run 30s >/dev/null
expect discovery web 3 "$(tasks web)"
expect "virtual IP" shop 1 "$(docker service inspect --format '{{.Endpoint.VirtualIPs}}' shop | addresses)"

docker service scale --detach web=5 >/dev/null
swarm-sim ctl run 30s >/dev/null
before=$(tasks web)
expect scaling web 5 "$before"

swarm-sim ctl crash worker-2 >/dev/null
swarm-sim ctl run 1m >/dev/null
[ "$(tasks web)" != "$before" ] || { echo "no task has moved" >&2 && exit 1; }
expect crash web 5 "$(tasks web)"

docker service rm web >/dev/null
expect removal web 0 ""
