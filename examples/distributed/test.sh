#!/usr/bin/env bash
# Runs one sweep here, on two nodes of Ray, and on two workers of HyperQueue. Ray loses a node in the middle, HyperQueue what a
# worker is doing, and all results are the same. Needs `swarm-sim`, and `pip install ray hyperqueue`.
set -euo pipefail
cd "$(dirname "$0")"
folder=$(mktemp -d)
RAY_AUTH_TOKEN=$(od -An -N16 -tx1 /dev/urandom | tr -d " ")
export RAY_DEDUP_LOGS=0 RAY_AUTH_TOKEN
finish() {
    ray stop --force >/dev/null 2>&1 || true
    rm -rf "$folder"
}
trap finish EXIT
sweep=(swarm-sim sweep worker-failure --seeds 0..2000)
"${sweep[@]}" --out "$folder/here" >"$folder/expected"

same() {
    swarm-sim sweep --merge "$1" >"$1/printed"
    diff "$folder/expected" "$1/printed"
    for file in runs.jsonl runs.csv runs.parquet summary.csv; do cmp "$folder/here/$file" "$1/$file"; done
    echo "$2: the same results, in spite of the loss"
}
# Waits until the first shard is done, so that the loss comes in the middle.
wait_for_first_shard() { until compgen -G "$1/shard-*.jsonl" >/dev/null; do sleep 0.1; done; }

"${sweep[@]}" --plan "$folder/ray" --shards 20 >/dev/null
ray start --head --num-cpus 1 --port 6399 --include-dashboard false --disable-usage-stats >/dev/null
ray start --address 127.0.0.1:6399 --num-cpus 1 --disable-usage-stats >/dev/null
second=$(pgrep -n -f 'raylet/raylet')
RAY_ADDRESS=127.0.0.1:6399 python3 ray_sweep.py "$folder/ray" &
wait_for_first_shard "$folder/ray"
kill -9 "$second"
wait $!
same "$folder/ray" Ray

"${sweep[@]}" --plan "$folder/queue" --shards 20 >/dev/null
python3 hyperqueue_sweep.py "$folder/queue" 2 &
submitted=$!
wait_for_first_shard "$folder/queue"
pkill -9 -f "shard $folder/queue" || true
wait "$submitted"
same "$folder/queue" HyperQueue
