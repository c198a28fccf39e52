# Plans each merge request, keeps one comment up to date, and fails only for a new problem.
# SWARM_SIM_REPOSITORY has the Git URL of swarm-sim, and PLAN_TOKEN a project access token of the scope `api`.
# Replace VERSION with a tag or commit of that repository.
plan:
  image: rust:latest
  rules:
    - if: $CI_MERGE_REQUEST_IID
  variables: { GIT_DEPTH: "0" }
  cache: { key: swarm-sim, paths: [.swarm-sim], when: always }
  script:
    - apt-get update && apt-get install -y jq
    # Builds only if the cached program is of another commit.
    - cargo install --locked --root .swarm-sim --git "$SWARM_SIM_REPOSITORY" --rev VERSION swarm-sim
    - |
      base=$CI_MERGE_REQUEST_DIFF_BASE_SHA
      if [ "$CI_MERGE_REQUEST_EVENT_TYPE" != detached ]; then base=HEAD^1; fi
      code=0 mark='<!-- swarm-sim -->'
      echo "$mark" > plan.md
      env -u PLAN_TOKEN .swarm-sim/bin/swarm-sim plan --was "git:$base" stacks/*.yml \
        --format markdown --fail-on new >> plan.md || code=$?
      if [ "$code" = 2 ]; then echo "swarm-sim could not make a plan: $CI_JOB_URL" >> plan.md; fi
      notes="$CI_API_V4_URL/projects/$CI_PROJECT_ID/merge_requests/$CI_MERGE_REQUEST_IID/notes"
      api() { curl -sSf -H "PRIVATE-TOKEN: $PLAN_TOKEN" "$@"; }
      old=$(api "$notes?per_page=100&sort=asc" |
        jq -r --arg mark "$mark" '[.[] | select(.body | startswith($mark)) | .id][0] // empty')
      if [ -n "$old" ]; then api -X PUT -F "body=<plan.md" "$notes/$old"
      elif [ "$(tail -n 1 plan.md)" != '<!-- swarm-sim unchanged -->' ]; then api -F "body=<plan.md" "$notes"; fi
      exit "$code"
