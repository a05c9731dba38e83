import { ConditionFailure, ignoreUnlessLabBug } from '../../../base/errors.ts';
import { until } from '../../../base/waiting/until.ts';
import type { SendAttempt, Violation } from '../../judge/history/ledger.ts';
import { drain } from '../../traffic/drain.ts';
import type { Trial } from '../../trial/trial.ts';
import { judgePresence, keysOf, type PresenceInput } from '../../judge/presence.ts';
import { groupEvidence } from './message-evidence.ts';
import { checkPresence } from '../../run/history-file.ts';

/**
 * Checks that the masters of a topic have its acknowledged messages. Call it after the senders have stopped.
 * @param isHealthy if false, the topic is read only once, and a missing message may yet appear
 */
export async function checkTopic(
  trial: Trial,
  topic: string,
  sent: readonly SendAttempt[],
  isHealthy: boolean,
): Promise<readonly Violation[]> {
  let input: PresenceInput = { kind: 'message', sent, found: null };
  const isComplete = async () => {
    input = { ...input, found: keysOf(await drain(trial.operator, topic, 'verdict')), group: groupEvidence(trial) };
    return judgePresence(input).violations.length === 0;
  };
  const reading = isHealthy
    ? until(`every acknowledged message of ${topic} is readable`, isComplete, Boolean, {
        ...trial.within('switch'),
        pollMs: 200,
      })
    : isComplete();
  const isDecided = await reading.catch(
    (thrown: unknown) => ignoreUnlessLabBug(thrown) ?? thrown instanceof ConditionFailure,
  );
  return checkPresence(trial.options.evidenceFolder, isDecided ? input : { ...input, found: null });
}
