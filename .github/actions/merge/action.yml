name: Switchlab merge
description: Merges the shards that the conformance action ran in this workflow into one report, with one result.
inputs:
  target:
    description: The same target as for the shards.
    default: reference
  name:
    description: The same name as for the shards.
    default: ''
runs:
  using: composite
  steps:
    - id: run
      shell: bash
      working-directory: ${{ github.action_path }}/../../..
      env:
        TARGET: ${{ inputs.target }}
        NAME: ${{ inputs.name }}
      # The artifact actions reject paths that contain `.` or `..`.
      run: |
        echo "name=$(printf '%s' "${NAME:-$TARGET}" | tr -c 'A-Za-z0-9._-' '_')" >> "$GITHUB_OUTPUT"
        echo "results=$(pwd -P)/test-results" >> "$GITHUB_OUTPUT"
    - uses: actions/download-artifact@v8
      with:
        pattern: ${{ steps.run.outputs.name }}-shard-*
        path: ${{ steps.run.outputs.results }}/shards
    - shell: bash
      working-directory: ${{ github.action_path }}/../../..
      env:
        NAME: ${{ steps.run.outputs.name }}
      run: |
        shards=(test-results/shards/*)
        # A single artifact is downloaded into the folder itself, not into a subfolder.
        if [ -e test-results/shards/report.json ]; then shards=(test-results/shards); fi
        npm run report -- merge "${shards[@]}" --name "$NAME"
    - if: ${{ !cancelled() }}
      uses: actions/upload-artifact@v7
      with:
        name: ${{ steps.run.outputs.name }}-report
        path: ${{ steps.run.outputs.results }}/${{ steps.run.outputs.name }}
        if-no-files-found: error
