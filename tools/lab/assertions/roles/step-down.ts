import { setTimeout as delay } from 'node:timers/promises';
import { ConditionFailure } from '../../../base/errors.ts';
import type { PlannedServer } from '../../cluster/plan-servers.ts';
import type { Trial } from '../../trial/trial.ts';
import { probeSend } from '../replication/connections.ts';

/** The number of round trips to the controller and the broker that is sure to take longer than a role notification. */
const roundTrips = 3;

/**
 * Asserts that a master which has just been replaced refuses a send after `graceMs`. The time is not stretched for a
 * busy machine, which would hide a late step-down. It is extended only while the servers themselves respond slowly.
 */
export async function assertStepsDown(trial: Trial, replaced: PlannedServer, graceMs: number): Promise<void> {
  const startedMs = Date.now();
  const grace = delay(graceMs);
  for (let i = 0; i < roundTrips; i++) {
    await trial.record();
    await trial.cluster.observer.epochs(replaced.name);
  }
  await grace;
  const afterMs = Date.now() - startedMs;
  const { kind } = await probeSend(trial, replaced);
  const text = `a send to ${replaced.name} ${afterMs} ms after its replacement ended with: ${kind}`;
  trial.observe('step-down', afterMs, text);
  if (kind !== 'refused')
    throw new ConditionFailure(`A replaced master should refuse sends, but ${text}.`, {
      id: 'replaced-master-steps-down',
    });
}
