# Plans each merge request, keeps one comment up to date, and fails only for a new problem.
# SWARM_SIM_REPOSITORY has the Git URL of swarm-sim, and PLAN_TOKEN a project access token of the scope `api`.
# Replace VERSION with a tag or commit of that repository.
plan:
  image: rust:latest
  rules:
    - if: $CI_MERGE_REQUEST_IID
  variables: { GIT_DEPTH: "0", SWARM_SIM_REF: VERSION }
  cache: { key: swarm-sim, paths: [.swarm-sim], when: always }
  before_script:
    - apt-get update && apt-get install -y jq
  script:
    # Takes the program of a release if its checksum is right. Otherwise it builds one, unless the cache has that commit.
    - &install |
      name=swarm-sim-${SWARM_SIM_REF#v}-$(uname -m)-unknown-linux-gnu folder=$(mktemp -d)
      release=${SWARM_SIM_REPOSITORY%.git}/releases/download/$SWARM_SIM_REF
      download() {
        curl -sSfL -O "$release/$name.tar.gz" && curl -sSfL -O "$release/SHA256SUMS" &&
          grep -F "  $name.tar.gz" SHA256SUMS | sha256sum --check && tar -xzf "$name.tar.gz"
      }
      program=$folder/$name/swarm-sim
      if ! (cd "$folder" && download); then
        echo "swarm-sim is built from its source: $SWARM_SIM_REF has no download with the right checksum"
        cargo install --locked --root .swarm-sim --git "$SWARM_SIM_REPOSITORY" --rev "$SWARM_SIM_REF" swarm-sim
        program=.swarm-sim/bin/swarm-sim
      fi
    - |
      base=$CI_MERGE_REQUEST_DIFF_BASE_SHA
      if [ "$CI_MERGE_REQUEST_EVENT_TYPE" != detached ]; then base=HEAD^1; fi
      code=0 mark='<!-- swarm-sim -->'
      echo "$mark" > plan.md
      env -u PLAN_TOKEN "$program" plan --was "git:$base" stacks/*.yml \
        --format markdown --fail-on new >> plan.md || code=$?
      if [ "$code" = 2 ]; then echo "swarm-sim could not make a plan: $CI_JOB_URL" >> plan.md; fi
      cat plan.md
      notes="$CI_API_V4_URL/projects/$CI_PROJECT_ID/merge_requests/$CI_MERGE_REQUEST_IID/notes"
      api() { curl -sSf -H "PRIVATE-TOKEN: $PLAN_TOKEN" "$@"; }
      comment() {
        page=0 old='' count=100
        while [ -z "$old" ] && [ "$count" = 100 ]; do
          page=$((page + 1))
          found=$(api "$notes?per_page=100&sort=asc&page=$page") && count=$(printf %s "$found" | jq length) || return
          old=$(printf %s "$found" | jq -r --arg mark "$mark" '[.[] | select(.body | startswith($mark)) | .id][0] // empty')
        done
        if [ -n "$old" ]; then api -X PUT -F "body=<plan.md" "$notes/$old" > /dev/null
        elif [ "$(tail -n 1 plan.md)" != '<!-- swarm-sim unchanged -->' ]; then api -F "body=<plan.md" "$notes" > /dev/null; fi
      }
      # GitLab withholds protected variables from most merge requests. Only the plan decides whether the job fails.
      if [ -z "${PLAN_TOKEN:-}" ]; then echo "The plan is only in this log, because PLAN_TOKEN is not set."
      elif ! comment; then echo "The plan is only in this log, because commenting failed."; fi
      exit "$code"

# Runs the folder `scenarios` with twenty seeds. The merge request lists the failed tests, and marks their lines.
scenarios:
  extends: plan
  rules:
    - exists: [scenarios/**/*]
  script:
    - *install
    - |
      suite() { env -u PLAN_TOKEN "$program" test scenarios --seeds 0..20 "$@"; }
      code=0
      suite --format junit > junit.xml || code=$?
      echo '[]' > lines.json
      if [ "$code" = 1 ]; then
        suite --format json > failures.json || true
        jq -r '.scenarios[] | .name as $name | .failures[] | "FAIL \($name)\n\(.text)"' failures.json
        jq '[.scenarios[] | .name as $name | .failures[] | .replay as $replay | .problems[] | {
          description: "\($name): \(.message). To replay it: \($replay)", check_name: .kind, severity: "major",
          fingerprint: "\($replay) \(.file):\(.line) \(.message)", location: { path: .file, lines: { begin: (.line // 1) } }
        }]' failures.json > lines.json
      fi
      exit "$code"
  artifacts:
    when: always
    reports: { junit: junit.xml, codequality: lines.json }
