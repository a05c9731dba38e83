// The layouts, settings and workloads that are drawn at random for simulated clusters. Listing a value more than once
// makes it more likely.
import type { Random } from '../../../../reference-impl/base/random.ts';
import { workloadParts } from '../../../lab/traffic/workload/kinds.ts';
import { faultKind, isFault } from '../action.ts';
import {
  dledgerLayoutName,
  fixedRolesLayoutName,
  layouts,
  retryingConsumerPhrase,
  type SimulatedSchedule,
} from './vocabulary.ts';

export const repeatedValue = <T>(count: number, value: T): T[] => Array.from({ length: count }, () => value);
export const pickRandomChoice = <T>(random: Random, choices: readonly T[]): T => choices[random.int(choices.length)]!;

const groups = [
  ...repeatedValue(6, '2 replicas under an embedded controller'),
  ...repeatedValue(10, 'a group under one controller'),
  ...repeatedValue(3, 'a group under three controllers'),
  ...repeatedValue(5, '3 replicas under an embedded controller'),
  ...repeatedValue(2, '3 replicas under three controllers'),
  fixedRolesLayoutName,
  dledgerLayoutName,
];

/** The values to choose from for each setting. Null leaves the setting at its default. */
type Values = Readonly<Record<string, readonly (string | null)[]>>;
const oneIn = (count: number, ...values: string[]) => [...repeatedValue((count - 1) * values.length, null), ...values];

const ofAllBrokers: Values = {
  // Mostly `true`, because otherwise a frequent known issue would end many clusters early.
  timerEnableRetryUntilSuccess: [...repeatedValue(7, 'true'), null],
  flushDiskType: oneIn(3, 'SYNC_FLUSH'),
  // Use few revive queues, because each of the default eight delays a clean stop.
  reviveQueueNum: ['1', '1', '1', '2'],
  transactionCheckInterval: ['5000', '5000', '5000', null],
  transferMsgByHeap: oneIn(8, 'false'),
};

const ofReplication: Values = {
  // A busy master's replication frames often end in the middle of a message. With this light workload, only small
  // frames do so as often.
  haTransferBatchSize: oneIn(3, '300', '2000'),
  transientStorePoolEnable: oneIn(12, 'true'),
  slaveTimeout: oneIn(4, '500', '15000'),
};

const ofControllerMode: Values = {
  // Mostly `true`, because otherwise many losses are allowed.
  allAckInSyncStateSet: [...repeatedValue(5, 'true'), null],
  inSyncReplicas: oneIn(3, '2'),
  minInSyncReplicas: oneIn(4, '2'),
};

export type ClusterFactors = Omit<SimulatedSchedule, 'seed' | 'actions'>;

/** Draws a random cluster that is in controller mode and runs the whole workload. */
export function drawBusyCluster(random: Random): ClusterFactors {
  const elected = groups.filter((group) => layouts[group]!.roles === 'elected');
  return { ...drawCluster(random, elected), workload: { without: [], isAlone: true }, pending: retryingConsumerPhrase };
}

export function drawCluster(random: Random, among = groups): ClusterFactors {
  const group = pickRandomChoice(random, among);
  const { roles, replicas } = layouts[group]!;
  const values: Values = {
    ...ofAllBrokers,
    ...{
      elected: { ...ofReplication, ...ofControllerMode },
      fixed: { ...ofReplication, totalReplicas: ['2'], inSyncReplicas: ['2'] },
      dledger: {},
    }[roles],
  };
  const drawn = Object.entries(values).map(([key, choices]) => [key, pickRandomChoice(random, choices)] as const);
  const settings = Object.fromEntries(drawn.filter((entry): entry is [string, string] => entry[1] !== null));
  // The transient store pool works only with asynchronous flushes.
  if (settings.flushDiskType !== undefined) delete settings.transientStorePoolEnable;
  // Give some clusters only a few workload parts, because parts that make the broker write by itself keep the log from
  // ever being idle.
  const leftOutShare = pickRandomChoice(random, [0, 0, 0, 0.3, 0.8]);
  return {
    group,
    ...(roles === 'elected' && replicas > 2 && random.int(2) === 0 && { hasLearner: true }),
    profile: pickRandomChoice(random, ['documented', 'tuned', 'tuned']),
    settings,
    workload: {
      without: workloadParts.filter((part) => part !== 'ordinary' && random.next() < leftOutShare),
      isAlone: true,
    },
    ...(random.next() >= leftOutShare && { pending: retryingConsumerPhrase }),
  };
}

/** Returns every pair of a schedule's traits: its layout, settings, workload parts and kinds of fault. */
export function scheduleTraitPairs({
  group,
  hasLearner,
  profile,
  settings,
  workload,
  pending,
  actions,
}: SimulatedSchedule): string[] {
  const traits = new Set([
    `${group}${hasLearner ? ', with a learner' : ''}`,
    profile,
    ...Object.keys({ ...ofAllBrokers, ...ofReplication, ...ofControllerMode }).map(
      (key) => `${key}=${settings[key] ?? ''}`,
    ),
    ...workloadParts.map((part) => `${part}=${!workload?.without.includes(part)}`),
    `retries=${pending !== undefined}`,
    ...actions.filter(isFault).map((action) => faultKind(action).replace(/@.*/, '')),
  ]);
  return [...traits].sort().flatMap((first, i, all) => all.slice(i + 1).map((second) => `${first} & ${second}`));
}
