// What varies between simulated clusters. Repeating a value makes it more likely.
import type { Random } from '../../../../reference-impl/base/random.ts';
import { workloadParts } from '../../../lab/traffic/workload/kinds.ts';
import { faultKind, isFault } from '../action.ts';
import { dledger, fixedRoles, layouts, retries, type SimulatedSchedule } from './vocabulary.ts';

export const times = <T>(count: number, value: T): T[] => Array.from({ length: count }, () => value);
export const pick = <T>(random: Random, choices: readonly T[]): T => choices[random.int(choices.length)]!;

const groups = [
  ...times(6, '2 replicas under an embedded controller'),
  ...times(10, 'a group under one controller'),
  ...times(3, 'a group under three controllers'),
  ...times(5, '3 replicas under an embedded controller'),
  ...times(2, '3 replicas under three controllers'),
  fixedRoles,
  dledger,
];

/** Null leaves a key at its default. */
type Values = Readonly<Record<string, readonly (string | null)[]>>;
const oneIn = (count: number, ...values: string[]) => [...times((count - 1) * values.length, null), ...values];

const ofAllBrokers: Values = {
  // Without it, a frequent known issue would end many clusters early.
  timerEnableRetryUntilSuccess: [...times(7, 'true'), null],
  flushDiskType: oneIn(3, 'SYNC_FLUSH'),
  // Each of the default eight delays a clean stop.
  reviveQueueNum: ['1', '1', '1', '2'],
  transactionCheckInterval: ['5000', '5000', '5000', null],
  transferMsgByHeap: oneIn(8, 'false'),
};

const ofReplication: Values = {
  // The workload is light, so only small frames end within messages as often as those of a busy master do.
  haTransferBatchSize: oneIn(3, '300', '2000'),
  transientStorePoolEnable: oneIn(12, 'true'),
  slaveTimeout: oneIn(4, '500', '15000'),
};

const ofControllerMode: Values = {
  // Mostly `true`, because otherwise many losses are allowed.
  allAckInSyncStateSet: [...times(5, 'true'), null],
  inSyncReplicas: oneIn(3, '2'),
  minInSyncReplicas: oneIn(4, '2'),
};

export type ClusterFactors = Omit<SimulatedSchedule, 'seed' | 'actions'>;

/** A cluster in controller mode with the whole workload. */
export function drawBusyCluster(random: Random): ClusterFactors {
  const elected = groups.filter((group) => layouts[group]!.roles === 'elected');
  return { ...drawCluster(random, elected), workload: { without: [], isAlone: true }, pending: retries };
}

export function drawCluster(random: Random, among = groups): ClusterFactors {
  const group = pick(random, among);
  const { roles, replicas } = layouts[group]!;
  const values: Values = {
    ...ofAllBrokers,
    ...{
      elected: { ...ofReplication, ...ofControllerMode },
      fixed: { ...ofReplication, totalReplicas: ['2'], inSyncReplicas: ['2'] },
      dledger: {},
    }[roles],
  };
  const drawn = Object.entries(values).map(([key, choices]) => [key, pick(random, choices)] as const);
  const settings = Object.fromEntries(drawn.filter((entry): entry is [string, string] => entry[1] !== null));
  // The pool works only with asynchronous flushes.
  if (settings.flushDiskType !== undefined) delete settings.transientStorePoolEnable;
  // Parts that write by themselves keep a log from being idle, so some clusters have few parts.
  const leftOutShare = pick(random, [0, 0, 0, 0.3, 0.8]);
  return {
    group,
    ...(roles === 'elected' && replicas > 2 && random.int(2) === 0 && { hasLearner: true }),
    profile: pick(random, ['documented', 'tuned', 'tuned']),
    settings,
    workload: {
      without: workloadParts.filter((part) => part !== 'ordinary' && random.next() < leftOutShare),
      isAlone: true,
    },
    ...(random.next() >= leftOutShare && { pending: retries }),
  };
}

/** Every pair of a schedule's layout, settings, workload parts and kinds of fault. */
export function pairsIn({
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
