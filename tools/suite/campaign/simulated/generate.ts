// Derives a schedule from a seed.
import { type Random, seededRandom } from '../../../../reference-impl/base/random.ts';
import { failpoints } from '../../../lab/faults/failpoint.ts';
import { type FaultName, faultNames } from '../../../lab/faults/faults.ts';
import type { Target } from '../../../lab/targets/target.ts';
import type { SimulatorBuild } from '../../../lab/host/simulated/build.ts';
import { heldAt } from '../../../lab/faults/failpoint-faults.ts';
import { chooseParts } from '../../../lab/traffic/workload/choose-parts.ts';
import { dependOnClocks, type WorkloadPart } from '../../../lab/traffic/workload/kinds.ts';
import { type Action, faultedServersPronoun, burst, faultOf, idle, type Operation, plannedSwitch } from '../action.ts';
import { enumerateCases, type FaultCase } from '../enumerations.ts';
import { workaroundSettings } from '../search-plan.ts';
import { type ClusterFactors, drawBusyCluster, drawCluster, pick, times } from './factors.ts';
import { drawSingleFaults } from './single-faults.ts';
import {
  type FaultSet,
  heldThread,
  largeMessage,
  type Layout,
  layouts,
  outsiderElection,
  randomHolds,
  roleEvents,
  type SimulatedSchedule,
  smallBufferBytes,
} from './vocabulary.ts';

export interface SimulatedSpace {
  readonly faults: FaultSet;
  readonly cases: readonly FaultCase[];
  /** The failpoints that the build has. */
  readonly failpoints: readonly string[];
  /** They trigger a known issue that would end most clusters early. */
  readonly rareParts: readonly WorkloadPart[];
  /** Replaces what the seed has drawn. */
  readonly given: Partial<ClusterFactors>;
  /** Added to the settings of every cluster in controller mode. */
  readonly settings: ClusterFactors['settings'];
}

/** A start costs as much as a round, but each check reads all earlier messages again. */
const rounds = 6;
/**
 * A wait is shorter than one of these. The longest outlast the profile's timeouts, and the 10 s in which slaves copy
 * metadata.
 */
const waitBoundsMs = {
  tuned: [50, 500, 1_500, 3_000, 6_000, 14_000],
  other: [50, 1_000, 3_000, 6_000, 14_000, 25_000],
};
const usualFaults: readonly FaultName[] = [
  'killed',
  'killed',
  'terminated',
  'terminated',
  'power-loss',
  'paused',
  'disconnected',
];
const ofHosts: readonly FaultName[] = ['killed', 'terminated', 'power-loss', 'paused'];

const command = (text: string): Operation => ({ kind: 'command', command: text });
const atOnce = (operation: Operation): Action => ({ ...operation, at: null });

/** @param isProtected adds the recommended settings, on which the patches rely */
export function spaceOf(
  target: Target,
  build: Pick<SimulatorBuild, 'failpoints'>,
  given: SimulatedSpace['given'] = {},
  isProtected = false,
  faults: FaultSet = 'all',
): SimulatedSpace {
  const hasAll = faults === 'all';
  const points = hasAll ? build.failpoints : [];
  const isPossible = (action: Action) =>
    action.kind === 'hold' ? points.includes(action.point) : hasAll || action.kind !== 'damage';
  // Simulated schedules have no special faults.
  const cases = enumerateCases(target, null).filter(
    ({ enumeration, isArtificial, actions }) =>
      enumeration !== 'addresses' && !isArtificial && actions.every(isPossible),
  );
  const { typedTopicsIssue } = chooseParts(
    { release: 'new', versions: [target.rocketmq], brokers: [], hasProxy: false },
    [],
  );
  return {
    faults,
    cases,
    rareParts: hasAll && typedTopicsIssue ? ['typed-topics'] : [],
    failpoints: points,
    given,
    settings: workaroundSettings([], isProtected),
  };
}

export function generateSchedule(seed: number, space: SimulatedSpace): SimulatedSchedule {
  const random = seededRandom(seed);
  const hasAll = space.faults === 'all';
  const cluster = withLagLimitFirst({ ...(hasAll ? drawCluster(random) : drawBusyCluster(random)), ...space.given });
  if (space.faults === 'single') return { seed, ...drawSingleFaults(random, cluster) };
  const layout = layouts[cluster.group]!;
  // Each cluster has only a few kinds of fault. They then meet often, and many clusters lack the trigger of any one
  // known issue.
  const moves = Array.from({ length: 2 + random.int(5) }, () => drawMove(random, layout, space));
  const enumerations = [...Map.groupBy(space.cases, ({ enumeration }) => enumeration).values()];
  const caseShare = layout.roles === 'elected' && enumerations.length > 0 ? pick(random, [0, 0.2, 0.6]) : 0;
  const bounds = cluster.profile === 'tuned' ? waitBoundsMs.tuned : waitBoundsMs.other;
  const actions = times(rounds, null).flatMap(() =>
    random.next() < caseShare
      ? pick(random, pick(random, enumerations)).actions
      : drawSequence(random, moves, layout, bounds, hasAll),
  );
  if (random.int(2) === 0) actions.unshift(...drawLaggingFailover(random, layout, bounds));
  // Known issues end most clusters early, so a fault that outlasts the deadline of a failover comes first.
  const lasting = space.cases.filter(({ enumeration }) => enumeration === 'lasting faults');
  if (layout.roles === 'elected' && lasting.length > 0 && random.int(2) === 0)
    actions.unshift(...pick(random, lasting).actions);
  const hasClockJump = moves.some((move) => move.kind === 'fault' && move.fault === 'clock-jump');
  const without = [
    ...new Set([
      ...cluster.workload!.without,
      ...(hasClockJump ? dependOnClocks : []),
      ...(random.int(10) === 0 ? [] : space.rareParts),
    ]),
  ];
  return {
    seed,
    ...cluster,
    settings: { ...cluster.settings, ...(layout.roles === 'elected' && space.settings) },
    workload: { without, isAlone: true },
    hasWholeAudit: true,
    ...(random.int(2) === 0 && { socketBufferBytes: smallBufferBytes }),
    actions,
  };
}

/**
 * By default, a lagging slave leaves the SyncStateSet before its silent connection is closed. `tuned` gives both
 * timeouts one value.
 */
function withLagLimitFirst(cluster: ClusterFactors): ClusterFactors {
  if (cluster.profile !== 'tuned') return cluster;
  return { ...cluster, settings: { haHousekeepingInterval: '6000', ...cluster.settings } };
}

function drawMove(random: Random, { roles, replicas, controllers }: Layout, space: SimulatedSpace): Operation {
  const role = pick(random, ['master', 'slave'] as const);
  const broker =
    role === 'master'
      ? 'the master'
      : pick(random, ['a slave', ...(replicas > 2 ? ['every slave', 'the third replica'] : [])]);
  const controller = pick(random, [
    'the leading controller',
    ...(controllers === 3 ? ['a following controller', 'every controller'] : []),
  ]);
  const points = failpoints.filter(
    ({ name, reachedBy }) => reachedBy.includes(role) && space.failpoints.includes(name),
  );
  const names = faultNames.filter((name) => space.faults === 'all' || name !== 'clock-jump');
  const ofAll = [
    ...times(9, faultOf([broker], pick(random, usualFaults))),
    ...times(5, faultOf([broker], pick(random, names))),
    ...times(
      3,
      faultOf([broker], pick(random, ['stalled-replication', 'stalled-replication', 'small-packets'] as const)),
    ),
    faultOf(['every replica'], pick(random, ofHosts)),
    faultOf(['the NameServer'], pick(random, usualFaults)),
  ];
  const ofElections = [
    ...times(6, command(plannedSwitch)),
    ...times(
      2,
      faultOf([controller], pick(random, [...usualFaults, 'no-brokers', 'slow-network', 'stalled-disk'] as const)),
    ),
    faultOf([broker], pick(random, ['no-controllers', 'no-answers'] as const)),
    faultOf([broker, 'the leading controller'], pick(random, ofHosts)),
    ...(points.length === 0 ? [] : [faultOf([broker], heldAt(pick(random, points).name))]),
  ];
  return pick(random, roles === 'elected' ? [...ofAll, ...ofElections] : ofAll);
}

/** A few faults that overlap, or that follow a recovery before it is complete, and a check. */
function drawSequence(
  random: Random,
  moves: readonly Operation[],
  { roles }: Layout,
  boundsMs: readonly number[],
  mayHold: boolean,
): Action[] {
  const oneIn = (count: number) => random.int(count) === 0;
  const sometimes = (count: number, ...operations: Operation[]) => (oneIn(count) ? operations.map(atOnce) : []);
  const wait = (): Operation => ({ kind: 'wait', ms: 1 + random.int(pick(random, boundsMs)) });
  const hasHolds = oneIn(3) && mayHold;
  const isIdle = oneIn(3);
  const triggers = [...(roles === 'elected' ? roleEvents : []), ...(hasHolds ? times(4, heldThread) : [])];
  const steps = Array.from({ length: 1 + random.int(5) }, (_, i) => [
    ...(i > 0 ? sometimes(2, { kind: 'recovery', who: pick(random, [faultedServersPronoun, 'it']) }, wait()) : []),
    ...(i > 0 && isIdle ? sometimes(4, command(burst)) : []),
    // A message that does not fit into a file damages a DLedger log, which only the small files make possible.
    ...(roles === 'dledger' ? [] : sometimes(80, command(largeMessage))),
    ...(hasHolds ? [atOnce(command(randomHolds))] : []),
    { ...pick(random, moves), at: i > 0 && oneIn(6) ? (pick(random, triggers) ?? null) : null },
    atOnce(wait()),
  ]);
  return [
    ...(isIdle ? [atOnce(command(idle))] : []),
    ...sometimes(6, faultOf(['the master'], 'small-packets'), wait()),
    ...steps.flat(),
    atOnce({ kind: 'check', ends: 'overlapping faults' }),
  ];
}

/**
 * The master changes while a slave lags. That exposes any message that was acknowledged too early, but random sequences
 * rarely have it. It comes first in a schedule, where no known issue has ended the cluster yet.
 */
function drawLaggingFailover(random: Random, { roles }: Layout, boundsMs: readonly number[]): Action[] {
  const leavesSet = roles === 'elected' && random.int(4) === 0;
  const stops = (['killed', 'killed', 'terminated'] as const).map((fault) => faultOf(['the master'], fault));
  const operations: Operation[] = [
    faultOf(['a slave'], 'stalled-replication'),
    command(burst),
    { kind: 'wait', ms: leavesSet ? boundsMs.at(-1)! : 1 + random.int(pick(random, boundsMs)) },
    ...(leavesSet ? [command(outsiderElection)] : []),
    pick(random, roles === 'elected' ? [...stops, command(plannedSwitch)] : stops),
    { kind: 'wait', ms: 1_000 + random.int(5_000) },
    { kind: 'check', ends: 'failover with a lagging slave' },
  ];
  return operations.map(atOnce);
}
