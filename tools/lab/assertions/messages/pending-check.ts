import { setTimeout as delay } from 'node:timers/promises';
import { ignoreUnlessLabBug } from '../../../base/errors.ts';
import { drainBrokerAs } from '../../traffic/drain.ts';
import type { PendingTraffic } from '../../traffic/pending/pending-traffic.ts';
import type { Trial } from '../../trial/trial.ts';
import type { Judgement } from '../../judge/account.ts';
import { brokerIntervalMs } from '../intervals.ts';
import { newestMaster } from './master-read.ts';
import { groupEvidence } from './message-evidence.ts';
import { RevocableResponses } from './revocable-responses.ts';
import { deliveryWithBornTime } from '../../traffic/deliveries.ts';
import { type MessageRows, messagesReading } from '../../judge/history/messages-reading.ts';
import type { LossTolerance } from '../../judge/history/reading.ts';

interface Waits {
  /** The condition, for the text of a timeout. */
  readonly text: string;
  readonly waitMs: number;
  readonly quietMs: number;
  /** If true, the group may be unable to deliver, so a message that misses the deadline does not count as lost. */
  readonly mayBeUnhealthy?: boolean;
}

/**
 * Waits until every message of the traffic has completed, watches for duplicates, and saves and judges the last read.
 *
 * @returns the judgement, and in `failure` the error that ended a wait
 */
export async function checkPendingTraffic(
  trial: Trial,
  topic: string,
  { rows }: PendingTraffic,
  waits: Waits,
  tolerance?: LossTolerance,
): Promise<Judgement & { readonly failure?: unknown }> {
  const { text, waitMs, quietMs, mayBeUnhealthy } = waits;
  const transactionTimeOutMs = brokerIntervalMs(trial, 'transactionTimeOut');
  const read = async () => {
    const served = await readTopic(trial, topic);
    const group = groupEvidence(trial, tolerance ?? trial.with(RevocableResponses).tolerance);
    return messagesReading(rows, { ...served, group, transactionTimeOutMs }, []);
  };
  const deadlineMs = waitMs + (mayBeUnhealthy ? waitMs : trial.options.profile.deadlines.switch);
  const poll = () => trial.history.poll(text, read, { deadlineMs });
  try {
    let last = await poll();
    if (quietMs > 0 && last.failure === undefined) {
      // A duplicate stays in the log and in the history, so one read after the quiet period finds it.
      await delay(quietMs);
      last = await poll();
    }
    return {
      ...trial.history.record(mayBeUnhealthy ? { ...last.reading, wait: 'none' } : last.reading),
      failure: last.failure,
    };
  } catch (failure) {
    ignoreUnlessLabBug(failure);
    return { fates: new Map(), violations: [], checked: [], failure };
  }
}

async function readTopic(trial: Trial, topic: string): Promise<Pick<MessageRows, 'readMs' | 'stored'>> {
  const { address } = await newestMaster(trial);
  const from = { topic, brokerName: trial.group, address, consumer: 'verdict' };
  return { readMs: Date.now(), stored: await drainBrokerAs(deliveryWithBornTime, trial.operator, from) };
}
