# A GitHub workflow for Apache RocketMQ or a fork. Replace <owner>/<repository> with the address of Switchlab.
on: pull_request
jobs:
  gate:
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
  simulation:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - run: mvn -B -Prelease-all -DskipTests package
      - uses: actions/checkout@v7
        with: { repository: <owner>/<repository>, path: rocketmq-switchlab }
      # With the cache, the baseline's runs are not repeated.
      - uses: actions/cache@v5
        with: { path: ~/.cache/rocketmq-switchlab/gate, key: 'gate-${{ github.run_id }}', restore-keys: gate- }
      - run: npm run campaign -- --simulated --fail-on new --target "$GITHUB_WORKSPACE" --for 60m --name simulation
        working-directory: rocketmq-switchlab
      - if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v7
        with: { name: simulation, path: rocketmq-switchlab/test-results/simulation }
  report:
    needs: gate
    if: ${{ !cancelled() }}
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
        with: { repository: <owner>/<repository> }
      - uses: ./.github/actions/merge
        with: { name: gate }
