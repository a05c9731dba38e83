name: ci
on:
  push:
    branches: [main]
    tags: ['v*']
  pull_request:
permissions:
  contents: read
concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    name: ${{ matrix.command }}
    runs-on: ubuntu-latest
    timeout-minutes: 180
    strategy:
      fail-fast: false
      matrix:
        command: [npm test, 'npm run test:all', 'npm run test:apache']
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with: { distribution: temurin, java-version: 25 }
      - uses: actions/setup-go@v7
        with: { go-version: '1.27', cache: false }
      - if: ${{ matrix.command == 'npm run test:all' }}
        run: sudo apt-get update && sudo apt-get install -y spin
      - if: ${{ matrix.command == 'npm run test:all' }}
        id: kubernetes
        uses: mamba-org/setup-micromamba@v2
        with:
          environment-name: kubernetes
          create-args: -c conda-forge etcd=3.4.16 kubernetes-server=1.34.3 kubernetes-client=1.34.3
          init-shell: none
      - if: ${{ steps.kubernetes.outcome == 'success' }}
        run: echo '${{ steps.kubernetes.outputs.environment-path }}/bin' >> "$GITHUB_PATH"
      - run: ${{ matrix.command }}
      - if: ${{ failure() }}
        uses: actions/upload-artifact@v7
        with:
          name: test-results-${{ strategy.job-index }}
          path: test-results

  archive:
    if: ${{ startsWith(github.ref, 'refs/tags/') }}
    needs: test
    runs-on: ubuntu-latest
    permissions:
      contents: write
    env:
      GH_TOKEN: ${{ github.token }}
    steps:
      - uses: actions/checkout@v7
      - run: npm run archive
      - run: gh release view "$GITHUB_REF_NAME" || gh release create "$GITHUB_REF_NAME" --verify-tag --notes 'See CHANGELOG.md.'
      - run: gh release upload "$GITHUB_REF_NAME" rocketmq-switchlab-*-linux-x64.tar.gz --clobber

  conformance:
    name: conformance ${{ matrix.target }} ${{ matrix.shard }}
    runs-on: ubuntu-latest
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        target: [reference, 'apache:5.3.3,apache:4.9.7']
        shard: [1/4, 2/4, 3/4, 4/4]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with: { distribution: temurin, java-version: 25 }
      - uses: actions/setup-go@v7
        with: { go-version: '1.27', cache: false }
      - uses: ./
        with:
          target: ${{ matrix.target }}
          shard: ${{ matrix.shard }}
          known-failing: ${{ matrix.target != 'reference' && 'matrix/known-failing/5.3.3.txt' || '' }}

  report:
    name: report ${{ matrix.target }}
    needs: conformance
    # Merge even if a shard failed, because that is when the report matters most.
    if: ${{ !cancelled() }}
    runs-on: ubuntu-latest
    strategy:
      fail-fast: false
      matrix:
        target: [reference, 'apache:5.3.3,apache:4.9.7']
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/merge
        with:
          target: ${{ matrix.target }}

  matrix:
    name: matrix ${{ matrix.shard }}
    runs-on: ubuntu-latest
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        shard: [1/4, 2/4, 3/4, 4/4]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with: { distribution: temurin, java-version: 25 }
      - uses: actions/setup-go@v7
        with: { go-version: '1.27', cache: false }
      - run: npm run matrix -- --old apache:4.9.7 --new apache:5.3.3,apache:5.5.0,reference:new --known-failing matrix/known-failing/5.3.3.txt --shard ${{ matrix.shard }} --name shard-${{ strategy.job-index }}
      - if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v7
        with:
          name: matrix-shard-${{ strategy.job-index }}
          path: test-results/shard-${{ strategy.job-index }}
          if-no-files-found: error

  matrix-report:
    name: report matrix
    needs: matrix
    if: ${{ !cancelled() }}
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - uses: actions/download-artifact@v8
        with:
          pattern: matrix-shard-*
          path: test-results/shards
      - run: npm run report -- merge test-results/shards/* --name matrix
      - if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v7
        with:
          name: matrix-report
          path: test-results/matrix
          if-no-files-found: error
