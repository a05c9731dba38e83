// Schedules with one fault at a time. They do not depend on the cluster, so they can compare modes of replication.
import type { Random } from '../../../../reference-impl/base/random.ts';
import { lastingFaultMs } from '../../../model/known-issues/simulations.ts';
import { type Action, workloadBurstStep, faultOperation } from '../action.ts';
import { type ClusterFactors, pickRandomChoice, repeatedValue } from './factors.ts';
import type { SimulatedSchedule } from './vocabulary.ts';

const rounds = 8;
const faults = ['killed', 'terminated', 'power-loss', 'paused', 'disconnected', 'full-disk'] as const;
/** A brief fault ends before heartbeats time out, as when a supervisor restarts a process. */
const briefMs = 5_000;
const calmMs = 3_000;
/**
 * Only one cluster in this many uses topics with message types. On some releases, such topics make most clusters fail
 * at the first failover, which would hide all other causes.
 */
const typedEvery = 4;

export function drawSingleFaults(random: Random, cluster: ClusterFactors): Omit<SimulatedSchedule, 'seed'> {
  const untyped = random.int(typedEvery) === 0 ? [] : (['typed-topics'] as const);
  return {
    ...cluster,
    outlastsDamage: true,
    workload: { without: [...new Set([...cluster.workload!.without, ...untyped])], isAlone: true },
    actions: repeatedValue(rounds, random).flatMap(drawRound),
  };
}

function drawRound(random: Random): Action[] {
  const role = pickRandomChoice(random, ['master', 'master', 'slave']);
  const fault = pickRandomChoice(random, faults);
  const isBrief = random.int(2) === 0;
  // Send bursts to keep the workload at its full rate. It slows down some time after a burst, which would favour the
  // replication modes that recover slowly.
  const fullRate: Action = { kind: 'command', command: workloadBurstStep, at: null };
  return [
    fullRate,
    { kind: 'wait', ms: 1 + random.int(calmMs), at: null },
    { ...faultOperation([role === 'master' ? 'the master' : 'a slave'], fault), at: null },
    { kind: 'wait', ms: isBrief ? 1 + random.int(briefMs) : lastingFaultMs, at: null },
    fullRate,
    { kind: 'check', ends: `${role} ${fault}${isBrief ? ', briefly' : ''}`, at: null },
  ];
}
