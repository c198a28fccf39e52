#!/usr/bin/env bash
# Runs the shards of a sweep with Slurm: sbatch --array=0-9 slurm.sh FOLDER
# `swarm-sim sweep SCENARIO --plan FOLDER` has written ten shards. All machines must see the folder.
#SBATCH --job-name=sweep
#SBATCH --cpus-per-task=1
#SBATCH --requeue
set -euo pipefail
swarm-sim sweep --jobs 1 --shard "$1/shard-$(printf %04d "$SLURM_ARRAY_TASK_ID").json"
