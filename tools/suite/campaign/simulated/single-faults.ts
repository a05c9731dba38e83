// Schedules with one fault at a time. They do not depend on the cluster, so they can compare modes of replication.
import type { Random } from '../../../../reference-impl/base/random.ts';
import { lastingFaultMs } from '../../../model/known-issues/simulations.ts';
import { type Action, burst, faultOf } from '../action.ts';
import { type ClusterFactors, pick, times } from './factors.ts';
import type { SimulatedSchedule } from './vocabulary.ts';

const rounds = 8;
const faults = ['killed', 'terminated', 'power-loss', 'paused', 'disconnected', 'full-disk'] as const;
/** A brief fault ends before heartbeats time out, as when a supervisor restarts a process. */
const briefMs = 5_000;
const calmMs = 3_000;
/** Message types end most clusters of some releases at the first failover, which would hide all other causes. */
const typedEvery = 4;

export function drawSingleFaults(random: Random, cluster: ClusterFactors): Omit<SimulatedSchedule, 'seed'> {
  const untyped = random.int(typedEvery) === 0 ? [] : (['typed-topics'] as const);
  return {
    ...cluster,
    outlastsDamage: true,
    workload: { without: [...new Set([...cluster.workload!.without, ...untyped])], isAlone: true },
    actions: times(rounds, random).flatMap(drawRound),
  };
}

function drawRound(random: Random): Action[] {
  const role = pick(random, ['master', 'master', 'slave']);
  const fault = pick(random, faults);
  const isBrief = random.int(2) === 0;
  // The workload slows down some time after a burst, which would spare the modes that recover slowly.
  const fullRate: Action = { kind: 'command', command: burst, at: null };
  return [
    fullRate,
    { kind: 'wait', ms: 1 + random.int(calmMs), at: null },
    { ...faultOf([role === 'master' ? 'the master' : 'a slave'], fault), at: null },
    { kind: 'wait', ms: isBrief ? 1 + random.int(briefMs) : lastingFaultMs, at: null },
    fullRate,
    { kind: 'check', ends: `${role} ${fault}${isBrief ? ', briefly' : ''}`, at: null },
  ];
}
