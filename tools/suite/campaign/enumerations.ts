// The spaces of faults that are small enough to try completely. Each is a cross product, without regard to any known
// bug.
import { type Crossing, crossings } from '../../lab/actions/faults/hold-points.ts';
import { isArtificial, storeDamages } from '../../lab/actions/faults/store-damage.ts';
import { failpoints, locationsIn } from '../../lab/faults/failpoint.ts';
import { connectionFaultNames, type FaultName, faults } from '../../lab/faults/faults.ts';
import { inheritedRelease, type Target } from '../../lab/targets/target.ts';
import type { Shard } from '../report/types.ts';
import {
  type Action,
  burst,
  faultOf,
  forcedElection,
  idle,
  type Operation,
  plannedSwitch,
  snapshotOf,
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

/** A few actions on a healthy group, and the check after which it is healthy again. */
export interface FaultCase {
  readonly id: string;
  readonly enumeration: EnumerationName;
  /** A case that has all triggers of a failed one is likely to fail in the same way. */
  readonly triggers: readonly string[];
  /** It combines two other cases, which should run first. */
  readonly isPair?: boolean;
  /** It runs on clusters of its own, whose failures are not counted against the target. */
  readonly isArtificial?: boolean;
  readonly actions: readonly Action[];
}

const command = (text: string): Operation => ({ kind: 'command', command: text });
const fault = (who: string, name: FaultName): Operation => faultOf([who], name);
const wait = (seconds: number): Operation => ({ kind: 'wait', ms: seconds * 1000 });
const check: Operation = { kind: 'check' };
const election = command(plannedSwitch);
const loads: Readonly<Record<string, readonly Operation[]>> = { busy: [], idle: [command(idle)] };
const brokers = { master: 'the master', slave: 'a slave' };

/** Longer than the brokers' periodic copies and retries, and shorter than the default limit for a lagging slave. */
const lasting = [command(burst), wait(6)];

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
    storeDamages.map((damages) => {
      const snapshots = damages.filter(({ how }) => how === 'older').map(({ part }) => command(snapshotOf(part)));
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
        { isPair: damages.length > 1, isArtificial: isArtificial(damages) },
      );
    }),
  );
}

function holdCases(target: Target): FaultCase[] {
  const release = inheritedRelease(target);
  const points = failpoints.filter((point) =>
    release === null ? target.isReference && point.reference : locationsIn(release, point).length > 0,
  );
  return points.flatMap(({ name: point, reachedBy }) =>
    reachedBy.flatMap((situation) =>
      (Object.keys(crossings) as Crossing[]).map((crossing) =>
        caseOf('hold points', [point, situation, crossing], [{ kind: 'hold', situation, point, crossing }]),
      ),
    ),
  );
}

function connectionCases(): FaultCase[] {
  const sequels: Readonly<Record<Crossing | 'alone', readonly Operation[]>> = {
    alone: [],
    election: [command(forcedElection), wait(1)],
    kill: [fault('the master', 'killed'), wait(1)],
    stop: [fault('the master', 'terminated'), wait(1)],
  };
  return connectionFaultNames.flatMap((name) =>
    Object.entries(brokers).flatMap(([role, who]) =>
      Object.entries(sequels).map(([sequel, then]) =>
        caseOf('connections', [name, role, sequel], [fault(who, name), ...lasting, ...then]),
      ),
    ),
  );
}

function operationCases(): FaultCase[] {
  const ofBrokers = Object.entries(brokers).flatMap(([role, who]) =>
    (['killed', 'terminated', 'power-loss', 'full-disk', 'paused', 'disconnected'] as const).map(
      (name) => [`${role} ${name}`, [fault(who, name)].concat(faults[name].endsProcess ? [] : lasting)] as const,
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

/** The other cases end their faults within seconds, so a group that never fails over would pass them. */
function lastingCases(): FaultCase[] {
  // After this wait, the successor must also have the consumers' offsets.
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

/** While the controllers count the slaves as dead, they elect none, so each keeps dialling the old address. */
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
        [...before, fault(who, 'killed-address-taken'), ...lasting],
      ),
    ),
  );
}
