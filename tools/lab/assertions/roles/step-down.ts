import { setTimeout as delay } from 'node:timers/promises';
import { ConditionFailure } from '../../../base/errors.ts';
import { starvation } from '../../../base/waiting/starvation.ts';
import { until } from '../../../base/waiting/until.ts';
import type { PlannedServer } from '../../cluster/plan-servers.ts';
import type { Trial } from '../../trial/trial.ts';
import { probeSend } from '../replication/connections.ts';

/**
 * Asserts that a replaced master refuses a send `graceMs` after its successor has acknowledged one. The controllers
 * notify both at once, so measuring from the successor's change leaves out the time that the election takes.
 */
export async function assertStepsDown(
  trial: Trial,
  replaced: PlannedServer,
  successor: PlannedServer,
  graceMs: number,
): Promise<void> {
  await until(
    `${successor.name} acknowledges a send`,
    () => probeSend(trial, successor),
    ({ kind }) => kind === 'SEND_OK',
    { ...trial.within('switch'), pollMs: 10 },
  );
  const waitMs = Math.round(graceMs * starvation.stretch());
  await delay(waitMs);
  const { kind } = await probeSend(trial, replaced);
  if (kind !== 'refused')
    throw new ConditionFailure(
      `${replaced.name} should refuse sends ${waitMs} ms after ${successor.name} began to accept them, but a send ended with ${kind}.`,
      { id: 'replaced-master-steps-down' },
    );
}
