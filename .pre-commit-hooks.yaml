- id: swarm-sim-plan
  name: swarm-sim plan
  description: Simulates the deployment of the Docker Swarm stacks in `args`, and fails for a new problem.
  entry: swarm-sim plan --was git:HEAD --fail-on new
  language: rust
  stages: [pre-commit]
  minimum_pre_commit_version: "3.2.0"
  # An edited config or env file changes a stack too.
  always_run: true
  pass_filenames: false
