// The names of the sets of fault cases that are small enough to run exhaustively. Each set is a cross product, built
// without regard to any known bug.
import { type EventDuringHold, eventsDuringHold } from '../../lab/actions/faults/hold-points.ts';
import { isUnrealisticDamage, storeDamageCombinations } from '../../lab/actions/faults/store-damage.ts';
import { failpoints, failpointLocationsInRelease } from '../../lab/faults/failpoint.ts';
import { connectionFaultNames, type FaultName, faults } from '../../lab/faults/faults.ts';
import { inheritedRelease, type Target } from '../../lab/targets/target.ts';
import type { Shard } from '../report/types.ts';
import {
  type Action,
  workloadBurstStep,
  faultOperation,
  forcedElectionStep,
  idleWorkloadStep,
  type Operation,
  plannedSwitchStep,
  storeSnapshotStep,
} from './action.ts';
import { lastingFaultsStep } from '../../lab/actions/faults/recovery-check.ts';
import { offsetCopyMs } from '../../lab/judge/invariants/consumer-offsets.ts';

export const enumerationNames = [
  'stores',
  'hold points',
  'connections',
  'operations',
  'lasting faults',
  'addresses',
] as const;
type EnumerationName = (typeof enumerationNames)[number];

/**
 * One enumerated test case: a few actions on a healthy group, followed by a check that leaves the group healthy again.
 */
export interface FaultCase {
  readonly id: string;
  readonly enumeration: EnumerationName;
  /**
   * The conditions that this case combines. A case that includes all triggers of a failed case is likely to fail in the
   * same way.
   */
  readonly triggers: readonly string[];
  /** True if this case combines two other cases, which should run first. */
  readonly isPair?: boolean;
  /**
   * True if this case causes artificial damage. Such cases run on separate clusters, whose failures are not counted
   * against the target.
   */
  readonly isArtificial?: boolean;
  readonly actions: readonly Action[];
}

const command = (text: string): Operation => ({ kind: 'command', command: text });
const fault = (who: string, name: FaultName): Operation => faultOperation([who], name);
const wait = (seconds: number): Operation => ({ kind: 'wait', ms: seconds * 1000 });
const check: Operation = { kind: 'check' };
const election = command(plannedSwitchStep);
const loads: Readonly<Record<string, readonly Operation[]>> = { busy: [], idle: [command(idleWorkloadStep)] };
const brokers = { master: 'the master', slave: 'a slave' };

/**
 * Sends a burst and waits while a fault lasts. The wait is longer than the interval of the brokers' periodic copies and
 * retries, and shorter than the default limit for a lagging slave.
 */
const burstAndWait = [command(workloadBurstStep), wait(6)];

export function enumerateCases(target: Target, shard: Shard | null): FaultCase[] {
  const all = [
    ...storeCases(),
    ...holdCases(target),
    ...connectionCases(),
    ...operationCases(),
    ...lastingCases(),
    ...addressCases(),
  ];
  return shard === null ? all : all.filter((_, i) => i % shard.of === shard.index - 1);
}

function caseOf(
  enumeration: EnumerationName,
  triggers: readonly string[],
  operations: readonly Operation[],
  marks: Partial<FaultCase> = {},
): FaultCase {
  const id = `${enumeration}: ${triggers.join(', ')}`;
  const actions = [...operations, { ...check, ends: id }].map((operation) => Object.assign({ at: null }, operation));
  return { id, enumeration, triggers, actions, ...marks };
}

function storeCases(): FaultCase[] {
  return Object.entries(loads).flatMap(([load, begins]) =>
    storeDamageCombinations.map((damages) => {
      const snapshots = damages
        .filter(({ how }) => how === 'older')
        .map(({ part }) => command(storeSnapshotStep(part)));
      // A slave does not use these parts, so their damage shows only once it is master.
      const isLatent = damages.some(({ part }) => part === 'timer state' || part === 'configuration');
      return caseOf(
        'stores',
        [...damages.map(({ part, how }) => `${part} ${how}`), load],
        // The first election changes every part of the store after the snapshot.
        [
          ...snapshots,
          election,
          check,
          ...begins,
          { kind: 'damage', who: 'a slave', damages },
          ...(isLatent ? [check, election] : []),
        ],
        { isPair: damages.length > 1, isArtificial: isUnrealisticDamage(damages) },
      );
    }),
  );
}

function holdCases(target: Target): FaultCase[] {
  const release = inheritedRelease(target);
  const points = failpoints.filter((point) =>
    release === null ? target.isReference && point.reference : failpointLocationsInRelease(release, point).length > 0,
  );
  return points.flatMap(({ name: point, reachedBy }) =>
    reachedBy.flatMap((situation) =>
      (Object.keys(eventsDuringHold) as EventDuringHold[]).map((crossing) =>
        caseOf('hold points', [point, situation, crossing], [{ kind: 'hold', situation, point, crossing }]),
      ),
    ),
  );
}

function connectionCases(): FaultCase[] {
  const sequels: Readonly<Record<EventDuringHold | 'alone', readonly Operation[]>> = {
    alone: [],
    election: [command(forcedElectionStep), wait(1)],
    kill: [fault('the master', 'killed'), wait(1)],
    stop: [fault('the master', 'terminated'), wait(1)],
  };
  return connectionFaultNames.flatMap((name) =>
    Object.entries(brokers).flatMap(([role, who]) =>
      Object.entries(sequels).map(([sequel, then]) =>
        caseOf('connections', [name, role, sequel], [fault(who, name), ...burstAndWait, ...then]),
      ),
    ),
  );
}

function operationCases(): FaultCase[] {
  const ofBrokers = Object.entries(brokers).flatMap(([role, who]) =>
    (['killed', 'terminated', 'power-loss', 'full-disk', 'paused', 'disconnected'] as const).map(
      (name) => [`${role} ${name}`, [fault(who, name)].concat(faults[name].endsProcess ? [] : burstAndWait)] as const,
    ),
  );
  const restartsSlave = [fault('a slave', 'terminated'), check];
  const operations = [
    ...ofBrokers,
    ['planned switch', [election]],
    ['rolling restart', [...restartsSlave, election, check, fault('every slave', 'terminated')]],
    ['rolling restart without a switch', [...restartsSlave, fault('the master', 'terminated')]],
    ['restart of every replica', [fault('every replica', 'terminated')]],
    ['crash of every replica', [fault('every replica', 'killed')]],
    ['controller killed', [fault('the leading controller', 'killed')]],
  ] as const;
  return Object.entries(loads).flatMap(([load, begins]) =>
    operations.map(([name, operationActions]) => caseOf('operations', [name, load], [...begins, ...operationActions])),
  );
}

/**
 * Returns cases whose faults last long enough to require a failover. The other cases end their faults within seconds,
 * so a group that never fails over would pass them.
 */
function lastingCases(): FaultCase[] {
  // Wait long enough for the slaves to copy the consumer offsets, so that the new master can be required to have them.
  const settles = wait(offsetCopyMs() / 1000 + 5);
  return Object.entries(brokers).flatMap(([role, who]) =>
    (['killed', 'paused', 'disconnected'] as const).map((name) =>
      caseOf(
        'lasting faults',
        [`${role} ${name}`, 'lasting'],
        [...(role === 'master' && name === 'killed' ? [settles] : []), fault(who, name), command(lastingFaultsStep)],
      ),
    ),
  );
}

/**
 * Returns cases in which a broker is killed and its address is taken over. In one variant the slaves are first cut off
 * from the controllers, which then count them as dead and elect none, so every slave keeps dialling the old address.
 */
function addressCases(): FaultCase[] {
  const preludes: Readonly<Record<string, readonly Operation[]>> = {
    alone: [],
    'slaves cut off': [fault('every slave', 'no-controllers'), command('every slave counts as dead')],
  };
  return Object.entries(brokers).flatMap(([role, who]) =>
    Object.entries(preludes).map(([prelude, before]) =>
      caseOf(
        'addresses',
        [`${role} killed-address-taken`, prelude],
        [...before, fault(who, 'killed-address-taken'), ...burstAndWait],
      ),
    ),
  );
}
