# A GitHub workflow for Apache RocketMQ or a fork. Replace <owner>/<repository> with the address of Switchlab.
on:
  pull_request:
  push: { branches: [develop] } # the default branch
jobs:
  gate:
    if: ${{ github.event_name == 'pull_request' }}
    runs-on: ubuntu-latest
    strategy: { fail-fast: false, matrix: { shard: [1/4, 2/4, 3/4, 4/4] } }
    steps:
      - uses: actions/checkout@v7
      - run: mvn -B -Prelease-all -DskipTests package
      - uses: actions/checkout@v7
        with: { repository: <owner>/<repository>, path: rocketmq-switchlab }
      - uses: ./rocketmq-switchlab
        with: { target: '${{ github.workspace }},4.9.7', tags: '@gate', fail-on: new, name: gate, shard: '${{ matrix.shard }}' }
  # The simulation is one job, because a shard counts symptoms only in its own tests, and so detects less.
  # A push fills the cache for its commit: pull requests can read only the caches of the default branch and of their base branch.
  simulation:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
        with: { path: build, fetch-depth: 2 }
      - run: mvn -B -Prelease-all -DskipTests package
        working-directory: build
      # A pull request is checked out merged into its base branch, so the first parent is the merge base.
      - id: base
        run: echo "commit=$(git -C build rev-parse "$REVISION")" >> "$GITHUB_OUTPUT"
        env: { REVISION: "${{ github.event_name == 'pull_request' && 'HEAD^1' || 'HEAD' }}" }
      - if: ${{ github.event_name == 'pull_request' }}
        run: git -C build worktree add ../base HEAD^1 && mvn -B -f base -Prelease-all -DskipTests package
      - uses: actions/checkout@v7
        with: { repository: <owner>/<repository>, path: rocketmq-switchlab }
      - id: cache
        uses: actions/cache/restore@v5
        with:
          path: ~/.cache/rocketmq-switchlab/gate
          key: gate-${{ steps.base.outputs.commit }}-${{ github.run_id }}
          restore-keys: gate-${{ steps.base.outputs.commit }}-
      - run: npm run campaign -- --simulated --fail-on new --target "dist:$GITHUB_WORKSPACE/build" --baseline "dist:$GITHUB_WORKSPACE/$BASE" --name simulation
        working-directory: rocketmq-switchlab
        env: { BASE: "${{ github.event_name == 'pull_request' && 'base' || 'build' }}" }
      # A separate step, because a job that fails would not save its cache.
      - if: ${{ !cancelled() }}
        uses: actions/cache/save@v5
        with: { path: ~/.cache/rocketmq-switchlab/gate, key: '${{ steps.cache.outputs.cache-primary-key }}' }
      - if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v7
        with: { name: simulation, path: rocketmq-switchlab/test-results/simulation }
  report:
    needs: gate
    if: ${{ !cancelled() && github.event_name == 'pull_request' }}
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
        with: { repository: <owner>/<repository> }
      - uses: ./.github/actions/merge
        with: { name: gate }
