import { setTimeout as delay } from 'node:timers/promises';
import { ConditionFailure, ignoreUnlessLabBug, Inconclusive } from '../../../base/errors.ts';
import { until } from '../../../base/waiting/until.ts';
import { drainAs } from '../../traffic/drain.ts';
import type { PendingTraffic } from '../../traffic/pending-traffic.ts';
import type { Trial } from '../../trial/trial.ts';
import type { Judgement } from '../../judge/account.ts';
import { saved } from '../../run/history-file.ts';
import { judgePending, type PendingEvidence, type PendingInput } from '../../judge/pending.ts';
import { brokerIntervalMs } from '../intervals.ts';
import { newestMaster } from './master-read.ts';
import { groupEvidence } from './message-evidence.ts';
import { RevocableResponses } from './revocable-responses.ts';
import { bornDeliveryOf } from '../../traffic/deliveries.ts';

interface Waits {
  /** The condition, for the text of a timeout. */
  readonly text: string;
  readonly waitMs: number;
  readonly quietMs: number;
  /** The group may be unable to deliver, so missing the deadline is no loss. */
  readonly mayBeUnhealthy?: boolean;
}

const pollMs = 250;
const staleMs = 5_000;

/**
 * Waits until every message of the traffic has completed, watches for duplicates, and saves and judges the last read.
 *
 * @returns the judgement, and in `failure` the error that ended a wait
 */
export async function checkPendingTraffic(
  trial: Trial,
  topic: string,
  { history }: PendingTraffic,
  waits: Waits,
): Promise<Judgement & { readonly failure?: unknown }> {
  let read: PendingEvidence['read'] = null;
  const input = (wait: PendingEvidence['wait']): PendingInput => ({
    group: groupEvidence(trial, trial.with(RevocableResponses).allowances),
    history,
    read,
    wait,
    transactionTimeOutMs: brokerIntervalMs(trial, 'transactionTimeOut'),
  });
  const look = async () => {
    read = await readTopic(trial, topic);
    const { waiting, violations } = judgePending(input('full'));
    return { waiting, broken: violations.map(({ text }) => text) };
  };
  const judged = (wait: PendingEvidence['wait']) =>
    judgePending(saved<PendingEvidence>(trial.options.evidenceFolder, { type: 'pending', ...input(wait) }));
  const { text, waitMs, quietMs, mayBeUnhealthy } = waits;
  if (mayBeUnhealthy) {
    await until(text, look, ({ waiting }) => waiting.length === 0, { deadlineMs: 2 * waitMs, pollMs }).catch(
      ignoreUnlessLabBug,
    );
    return judged('none');
  }
  try {
    const deadlineMs = trial.options.profile.deadlines.switch + waitMs;
    await until(text, look, ({ waiting }) => waiting.length === 0, { deadlineMs, pollMs });
    if (quietMs > 0) {
      // A duplicate stays in the log and in the history, so one read after the quiet period finds it.
      await delay(quietMs);
      await until(text, look, () => true, { deadlineMs, pollMs });
    }
  } catch (failure) {
    const wait = failure instanceof ConditionFailure ? 'full' : failure instanceof Inconclusive ? 'overloaded' : 'none';
    // An old read cannot show that a message is missing now.
    return { ...judged(Date.now() - (input(wait).read?.atMs ?? 0) > staleMs ? 'none' : wait), failure };
  }
  return judged('full');
}

async function readTopic(trial: Trial, topic: string): Promise<PendingEvidence['read']> {
  const { address } = await newestMaster(trial);
  const from = { topic, brokerName: trial.group, address, consumer: 'verdict' };
  return { atMs: Date.now(), log: await drainAs(bornDeliveryOf, trial.operator, from) };
}
