// Derives a schedule from a seed.
import { type Random, seededRandom } from '../../../../reference-impl/base/random.ts';
import { failpoints } from '../../../lab/faults/failpoint.ts';
import { type FaultName, faultNames } from '../../../lab/faults/faults.ts';
import type { Target } from '../../../lab/targets/target.ts';
import type { SimulatorBuild } from '../../../lab/host/simulated/build.ts';
import { holdFaultName } from '../../../lab/faults/failpoint-faults.ts';
import { chooseWorkloadParts } from '../../../lab/traffic/workload/choose-parts.ts';
import { clockDependentParts, type WorkloadPart } from '../../../lab/traffic/workload/kinds.ts';
import {
  type Action,
  allFaultedServersSubject,
  workloadBurstStep,
  faultOperation,
  idleWorkloadStep,
  type Operation,
  plannedSwitchStep,
} from '../action.ts';
import { enumerateCases, type FaultCase } from '../enumerations.ts';
import { workaroundSettings } from '../search-plan.ts';
import { type ClusterFactors, drawBusyCluster, drawCluster, pickRandomChoice, repeatedValue } from './factors.ts';
import { drawSingleFaults } from './single-faults.ts';
import {
  type FaultSet,
  threadHeldTrigger,
  largeMessageStep,
  type Layout,
  layouts,
  electOutOfSyncReplicaStep,
  randomThreadHoldsStep,
  roleEvents,
  type SimulatedSchedule,
  smallBufferBytes,
} from './vocabulary.ts';

export interface SimulatedSearchSpace {
  readonly faults: FaultSet;
  readonly cases: readonly FaultCase[];
  /** The failpoints that the build has. */
  readonly failpoints: readonly string[];
  /** Workload parts that are rarely included, because they trigger a known issue that would end most clusters early. */
  readonly rareParts: readonly WorkloadPart[];
  /** Fixed properties of the cluster, which override those drawn from the seed. */
  readonly given: Partial<ClusterFactors>;
  /** Added to the settings of every cluster in controller mode. */
  readonly settings: ClusterFactors['settings'];
}

/**
 * The number of rounds of faults on one cluster. It is a compromise: starting a cluster costs as much as a round, but
 * each check reads all earlier messages again.
 */
const rounds = 6;
/**
 * The upper bounds for random waits, by profile. The longest ones exceed both the profile's timeouts and the 10 s
 * interval at which slaves copy metadata.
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

/**
 * Returns the faults, cases and settings from which schedules for this build are drawn.
 * @param isProtected if true, adds the recommended settings, on which the patches rely
 */
export function simulatedSearchSpace(
  target: Target,
  build: Pick<SimulatorBuild, 'failpoints'>,
  given: SimulatedSearchSpace['given'] = {},
  isProtected = false,
  faults: FaultSet = 'all',
): SimulatedSearchSpace {
  const hasAll = faults === 'all';
  const points = hasAll ? build.failpoints : [];
  const isPossible = (action: Action) =>
    action.kind === 'hold' ? points.includes(action.point) : hasAll || action.kind !== 'damage';
  // Simulated schedules have no special faults.
  const cases = enumerateCases(target, null).filter(
    ({ enumeration, isArtificial, actions }) =>
      enumeration !== 'addresses' && !isArtificial && actions.every(isPossible),
  );
  const { typedTopicsIssue } = chooseWorkloadParts(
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

export function generateSchedule(seed: number, space: SimulatedSearchSpace): SimulatedSchedule {
  const random = seededRandom(seed);
  const hasAll = space.faults === 'all';
  const cluster = withLagLimitFirst({ ...(hasAll ? drawCluster(random) : drawBusyCluster(random)), ...space.given });
  if (space.faults === 'single') return { seed, ...drawSingleFaults(random, cluster) };
  const layout = layouts[cluster.group]!;
  // Give each cluster only a few kinds of fault. Those faults then coincide often, and any given known issue lacks its
  // trigger in many clusters.
  const moves = Array.from({ length: 2 + random.int(5) }, () => drawMove(random, layout, space));
  const enumerations = [...Map.groupBy(space.cases, ({ enumeration }) => enumeration).values()];
  const caseShare = layout.roles === 'elected' && enumerations.length > 0 ? pickRandomChoice(random, [0, 0.2, 0.6]) : 0;
  const bounds = cluster.profile === 'tuned' ? waitBoundsMs.tuned : waitBoundsMs.other;
  const actions = repeatedValue(rounds, null).flatMap(() =>
    random.next() < caseShare
      ? pickRandomChoice(random, pickRandomChoice(random, enumerations)).actions
      : drawSequence(random, moves, layout, bounds, hasAll),
  );
  if (random.int(2) === 0) actions.unshift(...drawLaggingFailover(random, layout, bounds));
  // Put the case with a fault that outlasts the failover deadline first, because known issues end most clusters early.
  const lasting = space.cases.filter(({ enumeration }) => enumeration === 'lasting faults');
  if (layout.roles === 'elected' && lasting.length > 0 && random.int(2) === 0)
    actions.unshift(...pickRandomChoice(random, lasting).actions);
  const hasClockJump = moves.some((move) => move.kind === 'fault' && move.fault === 'clock-jump');
  const without = [
    ...new Set([
      ...cluster.workload!.without,
      ...(hasClockJump ? clockDependentParts : []),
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
 * Adjusts the `tuned` profile so that a lagging slave leaves the SyncStateSet before its silent connection is closed,
 * as it does by default. That profile gives both timeouts the same value.
 */
function withLagLimitFirst(cluster: ClusterFactors): ClusterFactors {
  if (cluster.profile !== 'tuned') return cluster;
  return { ...cluster, settings: { haHousekeepingInterval: '6000', ...cluster.settings } };
}

function drawMove(random: Random, { roles, replicas, controllers }: Layout, space: SimulatedSearchSpace): Operation {
  const role = pickRandomChoice(random, ['master', 'slave'] as const);
  const broker =
    role === 'master'
      ? 'the master'
      : pickRandomChoice(random, ['a slave', ...(replicas > 2 ? ['every slave', 'the third replica'] : [])]);
  const controller = pickRandomChoice(random, [
    'the leading controller',
    ...(controllers === 3 ? ['a following controller', 'every controller'] : []),
  ]);
  const points = failpoints.filter(
    ({ name, reachedBy }) => reachedBy.includes(role) && space.failpoints.includes(name),
  );
  const names = faultNames.filter((name) => space.faults === 'all' || name !== 'clock-jump');
  const ofAll = [
    ...repeatedValue(9, faultOperation([broker], pickRandomChoice(random, usualFaults))),
    ...repeatedValue(5, faultOperation([broker], pickRandomChoice(random, names))),
    ...repeatedValue(
      3,
      faultOperation(
        [broker],
        pickRandomChoice(random, ['stalled-replication', 'stalled-replication', 'small-packets'] as const),
      ),
    ),
    faultOperation(['every replica'], pickRandomChoice(random, ofHosts)),
    faultOperation(['the NameServer'], pickRandomChoice(random, usualFaults)),
  ];
  const ofElections = [
    ...repeatedValue(6, command(plannedSwitchStep)),
    ...repeatedValue(
      2,
      faultOperation(
        [controller],
        pickRandomChoice(random, [...usualFaults, 'no-brokers', 'slow-network', 'stalled-disk'] as const),
      ),
    ),
    faultOperation([broker], pickRandomChoice(random, ['no-controllers', 'no-answers'] as const)),
    faultOperation([broker, 'the leading controller'], pickRandomChoice(random, ofHosts)),
    ...(points.length === 0 ? [] : [faultOperation([broker], holdFaultName(pickRandomChoice(random, points).name))]),
  ];
  return pickRandomChoice(random, roles === 'elected' ? [...ofAll, ...ofElections] : ofAll);
}

/** Draws a few faults that overlap, or that strike before a recovery is complete, followed by a check. */
function drawSequence(
  random: Random,
  moves: readonly Operation[],
  { roles }: Layout,
  boundsMs: readonly number[],
  mayHold: boolean,
): Action[] {
  const oneIn = (count: number) => random.int(count) === 0;
  const sometimes = (count: number, ...operations: Operation[]) => (oneIn(count) ? operations.map(atOnce) : []);
  const wait = (): Operation => ({ kind: 'wait', ms: 1 + random.int(pickRandomChoice(random, boundsMs)) });
  const hasHolds = oneIn(3) && mayHold;
  const isIdle = oneIn(3);
  const triggers = [
    ...(roles === 'elected' ? roleEvents : []),
    ...(hasHolds ? repeatedValue(4, threadHeldTrigger) : []),
  ];
  const steps = Array.from({ length: 1 + random.int(5) }, (_, i) => [
    ...(i > 0
      ? sometimes(2, { kind: 'recovery', who: pickRandomChoice(random, [allFaultedServersSubject, 'it']) }, wait())
      : []),
    ...(i > 0 && isIdle ? sometimes(4, command(workloadBurstStep)) : []),
    // Send no large message to DLedger, because a message that does not fit into one file damages its log. That can
    // happen only with the simulation's small files.
    ...(roles === 'dledger' ? [] : sometimes(80, command(largeMessageStep))),
    ...(hasHolds ? [atOnce(command(randomThreadHoldsStep))] : []),
    { ...pickRandomChoice(random, moves), at: i > 0 && oneIn(6) ? (pickRandomChoice(random, triggers) ?? null) : null },
    atOnce(wait()),
  ]);
  return [
    ...(isIdle ? [atOnce(command(idleWorkloadStep))] : []),
    ...sometimes(6, faultOperation(['the master'], 'small-packets'), wait()),
    ...steps.flat(),
    atOnce({ kind: 'check', ends: 'overlapping faults' }),
  ];
}

/**
 * Draws a change of master while a slave lags. This exposes any message that was acknowledged too early, but random
 * sequences rarely produce it. It is placed first in a schedule, before a known issue can end the cluster.
 */
function drawLaggingFailover(random: Random, { roles }: Layout, boundsMs: readonly number[]): Action[] {
  const leavesSet = roles === 'elected' && random.int(4) === 0;
  const stops = (['killed', 'killed', 'terminated'] as const).map((fault) => faultOperation(['the master'], fault));
  const operations: Operation[] = [
    faultOperation(['a slave'], 'stalled-replication'),
    command(workloadBurstStep),
    { kind: 'wait', ms: leavesSet ? boundsMs.at(-1)! : 1 + random.int(pickRandomChoice(random, boundsMs)) },
    ...(leavesSet ? [command(electOutOfSyncReplicaStep)] : []),
    pickRandomChoice(random, roles === 'elected' ? [...stops, command(plannedSwitchStep)] : stops),
    { kind: 'wait', ms: 1_000 + random.int(5_000) },
    { kind: 'check', ends: 'failover with a lagging slave' },
  ];
  return operations.map(atOnce);
}
