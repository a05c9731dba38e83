# Searches, which try new cases in every run, and the checks that take too long for every change.
name: scheduled
on:
  schedule:
    - cron: '17 2 * * 0'
  workflow_dispatch:
permissions:
  contents: read

jobs:
  run:
    name: ${{ matrix.command }}
    runs-on: ubuntu-latest
    timeout-minutes: 180
    env:
      # A simulation uses one seed for each schedule, so the seeds of two runs are 10,000 apart.
      SEED: ${{ github.run_number }}0000
    strategy:
      fail-fast: false
      matrix:
        command:
          - npm run test:all -- searches
          - SWITCHLAB_SEED=$SEED npm run unit
          - npm run simulate -- --schedules 5000 --seed $SEED
          - npm run simulate:replication -- --schedules 2000 --seed $SEED
          - npm run drill -- --seed $SEED
          - npm run campaign -- --for 30m --seed $SEED
          - npm run campaign -- --for 30m --seed $SEED --from reference:new
          - npm run campaign -- --for 1h --seed $SEED --target apache:5.5.1 --simulated --known-failing matrix/known-failing/5.5.1.txt
          - npm run campaign -- --for 2h --seed $SEED --target apache:5.5.1 --known-failing matrix/known-failing/5.5.1.txt --fixes --shard 1/2
          - npm run campaign -- --for 2h --seed $SEED --target apache:5.5.1 --known-failing matrix/known-failing/5.5.1.txt --fixes --shard 2/2
          - npm run conformance -- --planted
          - npm run conformance -- --planted --target apache:5.5.1
          # These scenarios need particular releases, so no test command runs them.
          - npm run conformance -- --tags @from-apache --target apache:5.5.1 --known-failing matrix/known-failing/5.5.1.txt
          - npm run conformance -- address-brokers-address-controllers --target apache:5.1.0
          - npm run conformance -- address-brokers-id-controllers --target apache:5.3.3 --broker-target apache:5.1.0
          - npm run conformance -- id-brokers-address-controllers --target apache:5.1.0 --broker-target apache:5.3.3
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with: { distribution: temurin, java-version: 25 }
      - uses: actions/setup-go@v7
        with: { go-version: '1.27', cache: false }
      - run: ${{ matrix.command }}
      - if: ${{ failure() }}
        uses: actions/upload-artifact@v7
        with:
          name: scheduled-results-${{ strategy.job-index }}
          path: test-results
