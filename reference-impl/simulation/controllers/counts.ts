/**
 * Coverage counters and their labels in the report. They show that a passing run really had faults and made progress.
 */
export const coverageCounterLabels = {
  controllers: 'controllers',
  controllerStarts: 'starts of a controller',
  processCrashes: 'crashes of a controller, disk kept',
  powerCrashes: 'crashes of a controller, power lost',
  crashesInFlush: 'of them while it waited for its disk',
  tornTails: 'logs with a torn or lost tail',
  brokerStarts: 'starts of a broker',
  brokerCrashes: 'crashes of a broker',
  brokersMoved: 'brokers back at another address',
  freezes: 'processes frozen',
  partitions: 'partitions',
  oneWayCuts: 'one-way cuts',
  framesSent: 'frames sent',
  framesLost: 'frames lost',
  framesCut: 'frames stopped by a cut',
  framesRepeated: 'frames repeated',
  framesLate: 'frames held back',
  raftLeaders: 'Raft leaders',
  entriesCommitted: 'log entries committed',
  tailsReplaced: 'log tails cut and replaced',
  eventsAgreed: 'controller events agreed',
  mastersElected: 'masters elected',
  electionsWithoutMaster: 'elections that found nobody',
  syncStateSetChanges: 'SyncStateSets changed by a master',
  brokersForgotten: 'brokers forgotten',
  writesAcknowledged: 'pipelined events acknowledged',
  answersChecked: 'answers checked',
  readsThroughLog: 'of them reads that may not be stale',
} as const;

export type CoverageCounterName = keyof typeof coverageCounterLabels;
export type CoverageCounts = Record<CoverageCounterName, number>;

export function zeroCounts(): CoverageCounts {
  return Object.fromEntries(Object.keys(coverageCounterLabels).map((name) => [name, 0])) as CoverageCounts;
}
