import { ignoreUnlessLabBug } from '../../../base/errors.ts';
import { type SendAttempt, type Violation, keysOf, keyRows } from '../../judge/history/ledger.ts';
import { drain } from '../../traffic/drain.ts';
import type { Trial } from '../../trial/trial.ts';
import { groupEvidence } from './message-evidence.ts';
import { arrivalsOf } from '../../judge/history/messages-reading.ts';
import type { Tolerance } from '../../judge/history/reading.ts';

/**
 * Checks that the masters of a topic have its acknowledged messages. Call it after the senders have stopped.
 * @param isHealthy if false, the topic is read only once, and a missing message may yet appear
 * @param hasLabContents the messages come from `contentsOf`, unlike those of stock clients
 */
export async function checkTopic(
  trial: Trial,
  topic: string,
  sent: readonly SendAttempt[],
  isHealthy: boolean,
  { hasLabContents, tolerance }: { readonly hasLabContents?: boolean; readonly tolerance?: Tolerance } = {},
): Promise<readonly Violation[]> {
  const served = () =>
    drain(trial.operator, topic, 'verdict').then((rows) => (hasLabContents ? rows : keyRows(keysOf(rows))));
  const read = async () => ({ ...arrivalsOf(sent, await served()), group: groupEvidence(trial, tolerance) });
  const condition = `every acknowledged message of ${topic} is readable`;
  const last = isHealthy
    ? trial.history.poll(condition, read, trial.within('switch')).then(({ reading }) => reading)
    : read().then((reading) => ({ ...reading, wait: 'none' as const }));
  const reading = await last.catch(ignoreUnlessLabBug);
  return reading === null ? [] : trial.history.record(reading).violations;
}
