import { setTimeout as delay } from 'node:timers/promises';
import { ConditionFailure } from '../../../base/errors.ts';
import type { PlannedServer } from '../../cluster/plan-servers.ts';
import type { Trial } from '../../trial/trial.ts';
import { probeSend } from '../replication/connections.ts';

/**
 * The number of round trips to the controller and the broker that are made before the check. Together they take longer
 * than notifying the broker of its new role.
 */
const roundTrips = 3;

/**
 * Asserts that a replaced master refuses a send after `graceMs`. Scaling that time by machine load would hide a late
 * step-down, so the wait is extended only if the servers themselves respond slowly.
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
      isLate: true,
    });
}
