import { queueName } from '../../judge/history/ledger.ts';
import { offsetCopyMs, checkConsumerOffsets, hasRequiredOffsets } from '../../judge/invariants/consumer-offsets.ts';
import { Inconclusive } from '../../../base/errors.ts';
import { until } from '../../../base/waiting/until.ts';
import { assertNoViolations } from '../../run/violations.ts';
import type { Trial } from '../../trial/trial.ts';
import { faultFreePeriodsOf } from '../messages/fault-free-periods.ts';

/** A margin for the age of the last offset commit before a fault. Consumers commit twice a second. */
const commitSlackMs = 2_000;

/**
 * Waits until the consumer group has been committing for long enough that every slave must have copied some offsets.
 */
export async function awaitOffsetsCopied(trial: Trial): Promise<void> {
  const { traffic, options } = trial;
  const first = () => traffic.ledger.progress.find(({ what }) => what === 'committed')?.atMs ?? Infinity;
  const enough = (ageMs: number) => ageMs > offsetCopyMs(faultFreePeriodsOf(trial).at(-1)?.stretch) + commitSlackMs;
  const deadlineMs = offsetCopyMs() + commitSlackMs + options.profile.deadlines.switch;
  await until(
    'a consumer group has committed for long enough',
    () => Date.now() - first(),
    enough,
    { deadlineMs },
    (ageMs) => (Number.isFinite(ageMs) ? `its first commit was only ${ageMs} ms old` : 'it committed no offset'),
  );
}

export async function assertCommittedOffsetsKept(trial: Trial): Promise<void> {
  const { traffic, options, observe } = trial;
  // The consumer group moves to a new master queue by queue, with its next polls.
  const queues = () => [...Map.groupBy(traffic.ledger.progress, queueName).values()];
  const poll = () => queues().map((rows) => rows.filter(({ what }) => what === 'found').length);
  const all = (masters: readonly number[]) => masters.length > 0 && masters.every((count) => count > 1);
  await until(
    'consumers switch to the new master',
    poll,
    all,
    trial.within('switch'),
    (masters) => `they did so for ${masters.filter((count) => count > 1).length} of ${masters.length} queues`,
  );
  const { progress } = traffic.ledger;
  const calm = faultFreePeriodsOf(trial);
  const violations = checkConsumerOffsets(progress, calm);
  const text = violations[0]?.text ?? 'consumer groups resume at their committed offsets';
  observe('progress', violations.length === 0, text);
  assertNoViolations(violations, options.evidenceFolder);
  if (!hasRequiredOffsets(progress, calm))
    throw new Inconclusive(
      'No slave had time to copy the committed offsets without a fault in the group. Write "a consumer group whose committed offsets the slaves had time to copy" while every replica is healthy.',
    );
}
