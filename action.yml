name: swarm-sim
description: Simulates the deployment of changed Docker Swarm stacks and comments on the pull request, or runs a suite of scenarios.
inputs:
  files:
    description: Stack files or patterns, separated by spaces or lines. Each file is a stack.
    default: ""
  arguments:
    description: Further arguments of `swarm-sim plan`, with quotes as in a shell, such as `--stack shop -c base.yml -c prod.yml`.
    default: ""
  test:
    description: Scenario files or folders for `swarm-sim test`, and its options, such as `scenarios --seeds 0..20`. Failures appear at their lines. No plan is made unless `files` or `arguments` is set too.
    default: ""
  base:
    description: The branch, tag or commit that is deployed now. The target branch of a pull request counts as it was when the checkout was merged, and a merge queue compares with the base of its group. Not used if `arguments` has `--cluster` or `--was`.
    default: ${{ github.base_ref || github.event.merge_group.base_sha || github.event.before }}
  fail-on:
    description: When the step fails, as for `--fail-on`.
    default: new
  sarif:
    description: "`true` also uploads the findings to code scanning, which needs the permission `security-events: write`."
    default: "false"
  category:
    description: The category of the upload to code scanning. By default, each combination of `files` and `arguments` has its own.
    default: ""
  token:
    description: The token that downloads the program and writes the comment.
    default: ${{ github.token }}
outputs:
  markdown:
    description: The path of the plan as Markdown.
    value: ${{ steps.plan.outputs.markdown }}
  sarif:
    description: The path of the findings as SARIF, if they were asked for.
    value: ${{ steps.plan.outputs.sarif }}
runs:
  using: composite
  steps:
    - id: download
      shell: bash
      run: bash "$GITHUB_ACTION_PATH/tools/action/install" download
      env:
        GH_TOKEN: ${{ inputs.token }}
        SWARM_SIM_REPOSITORY: ${{ github.action_repository }}
        SWARM_SIM_REF: ${{ github.action_ref }}
    - id: cache
      if: steps.download.outputs.key != ''
      uses: actions/cache/restore@v5
      with:
        path: ${{ steps.download.outputs.folder }}
        key: ${{ steps.download.outputs.key }}
    - if: steps.download.outputs.key != '' && steps.cache.outputs.cache-hit != 'true'
      shell: bash
      run: bash "$GITHUB_ACTION_PATH/tools/action/install" build
    # Saved at once, because a plan with a problem fails the job.
    - if: steps.download.outputs.key != '' && steps.cache.outputs.cache-hit != 'true'
      uses: actions/cache/save@v5
      with:
        path: ${{ steps.download.outputs.folder }}
        key: ${{ steps.download.outputs.key }}
    - if: inputs.test != ''
      shell: bash
      run: bash "$GITHUB_ACTION_PATH/tools/action/test"
      env:
        SWARM_SIM_FOLDER: ${{ steps.download.outputs.folder }}
        SWARM_SIM_TEST: ${{ inputs.test }}
    - id: plan
      if: ${{ !cancelled() && steps.download.outcome == 'success' && (inputs.test == '' || inputs.files != '' || inputs.arguments != '') }}
      shell: bash
      run: bash "$GITHUB_ACTION_PATH/tools/action/plan"
      env:
        GH_TOKEN: ${{ inputs.token }}
        SWARM_SIM_FOLDER: ${{ steps.download.outputs.folder }}
        SWARM_SIM_FILES: ${{ inputs.files }}
        SWARM_SIM_ARGUMENTS: ${{ inputs.arguments }}
        SWARM_SIM_BASE: ${{ inputs.base }}
        SWARM_SIM_FAIL_ON: ${{ inputs.fail-on }}
        SWARM_SIM_SARIF: ${{ inputs.sarif }}
        SWARM_SIM_CATEGORY: ${{ inputs.category }}
        SWARM_SIM_PULL_REQUEST: ${{ github.event.pull_request.number }}
    - if: ${{ !cancelled() && steps.plan.outputs.sarif != '' }}
      uses: github/codeql-action/upload-sarif@v4
      with:
        sarif_file: ${{ steps.plan.outputs.sarif }}
        category: ${{ steps.plan.outputs.category }}
