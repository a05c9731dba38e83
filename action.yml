name: Switchlab conformance
description: Tests whether RocketMQ's controller mode works as documented, in one job or in several. Needs a Linux runner with Node 18 or newer, and for Apache releases java and mvn.
inputs:
  target:
    description: The build or release to test, as in `npm run conformance -- --target`. Give a folder or file by its absolute path.
    required: true
  features:
    description: Folders or files of features, separated by spaces or newlines.
    default: features
  tags:
    description: Cucumber tag expression; empty for all.
    default: ''
  profile:
    description: compressed, tuned or documented; empty for the one that suits the target.
    default: ''
  seed:
    description: Seed of traffic and faults.
    default: '1'
  fail-on:
    description: "new: fail only for what the baseline does not have. loss: also fail for any lost message that the settings protect. Or new,loss. Empty to fail for every failure that `known-failing` does not excuse."
    default: ''
  baseline:
    description: Absolute path of a run's folder or report.json to compare with, or a release. A simulation uses that run's build if this job has it, and otherwise the nearest release. Leave it empty for the nearest release with published results.
    default: ''
  known-failing:
    description: File that lists the known issues whose failures you accept, absolute or relative to the workspace. matrix/known-failing has one for each published release.
    default: ''
  simulate:
    description: Runs `campaign --simulated` on the target afterwards; empty for no simulation. With `fail-on` set to new, `true` compares the build with its baseline, and ends with the verdict. A time such as 60m also searches at random until it is up; a comparison that is unfinished then fails with exit code 2. Needs JDK 25. It varies the profile itself, and its result is not part of the merged report.
    default: ''
  shard:
    description: i/n for shard i of n. The merge action combines the shards.
    default: 1/1
  name:
    description: Name of the artifact and the run (by default the target). Required if one workflow tests a target twice.
    default: ''
runs:
  using: composite
  steps:
    - if: ${{ inputs.simulate != '' }}
      uses: actions/cache/restore@v5
      id: cache
      with:
        path: ~/.cache/rocketmq-switchlab/gate
        key: switchlab-gate-${{ inputs.shard }}-${{ github.run_id }}
        restore-keys: switchlab-gate-${{ inputs.shard }}-
    - id: judge
      shell: bash
      working-directory: ${{ github.action_path }}
      # Inputs are passed as environment variables to prevent shell injection.
      env:
        TARGET: ${{ inputs.target }}
        FEATURES: ${{ inputs.features }}
        TAGS: ${{ inputs.tags }}
        PROFILE: ${{ inputs.profile }}
        SEED: ${{ inputs.seed }}
        FAIL_ON: ${{ inputs.fail-on }}
        BASELINE: ${{ inputs.baseline }}
        KNOWN_FAILING: ${{ inputs.known-failing }}
        SHARD: ${{ inputs.shard }}
        NAME: ${{ inputs.name }}
        SIMULATE: ${{ inputs.simulate }}
      run: |
        # GitHub does not enforce a required input.
        if [ -z "$TARGET" ]; then echo 'Set the input "target" to the build or release to test.' >&2; exit 3; fi
        name="$(printf '%s' "${NAME:-$TARGET}" | tr -c 'A-Za-z0-9._-' '_')-shard-${SHARD/\//-of-}"
        echo "name=$name" >> "$GITHUB_OUTPUT"
        # The upload action rejects paths that contain `.` or `..`.
        echo "folder=$(pwd -P)/test-results/$name" >> "$GITHUB_OUTPUT"
        common=(--target "$TARGET" --seed "$SEED" --shard "$SHARD")
        args=(--name "$name")
        if [ -n "$TAGS" ]; then args+=(--tags "$TAGS"); fi
        if [ -n "$PROFILE" ]; then args+=(--profile "$PROFILE"); fi
        if [ -n "$FAIL_ON" ]; then args+=(--fail-on "$FAIL_ON"); fi
        if [ -n "$BASELINE" ]; then args+=(--baseline "$BASELINE"); fi
        case "$KNOWN_FAILING" in
          '') ;;
          /*) common+=(--known-failing "$KNOWN_FAILING") ;;
          *) common+=(--known-failing "$GITHUB_WORKSPACE/$KNOWN_FAILING") ;;
        esac
        read -r -d '' -a features <<< "$FEATURES" || true
        status=0
        npm run conformance -- "${common[@]}" "${args[@]}" "${features[@]}" || status=$?
        if [ -n "$SIMULATE" ]; then
          echo "simulation=$(pwd -P)/test-results/simulated-$name" >> "$GITHUB_OUTPUT"
          if [[ "$FAIL_ON" == *new* ]]; then common+=(--fail-on new ${BASELINE:+--baseline "$BASELINE"}); fi
          if [ "$SIMULATE" != true ]; then common+=(--for "$SIMULATE"); fi
          npm run campaign -- --simulated "${common[@]}" --name "simulated-$name" || status=$((status == 0 ? $? : status))
        fi
        exit "$status"
    # A separate step, because a job that fails would not save the baseline's runs.
    - if: ${{ !cancelled() && inputs.simulate != '' }}
      uses: actions/cache/save@v5
      with:
        path: ~/.cache/rocketmq-switchlab/gate
        key: ${{ steps.cache.outputs.cache-primary-key }}
    - if: ${{ !cancelled() }}
      uses: actions/upload-artifact@v7
      with:
        name: ${{ steps.judge.outputs.name }}
        path: ${{ steps.judge.outputs.folder }}
        if-no-files-found: error
    - if: ${{ !cancelled() && inputs.simulate != '' }}
      uses: actions/upload-artifact@v7
      with:
        name: simulated-${{ steps.judge.outputs.name }}
        path: ${{ steps.judge.outputs.simulation }}
