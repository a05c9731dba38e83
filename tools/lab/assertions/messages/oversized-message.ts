import { BrokenPromise } from '../../../base/errors.ts';
import { addressOf, type PlannedServer } from '../../cluster/plan-servers.ts';
import { assertNoViolations } from '../../run/violations.ts';
import { topic, type Trial } from '../../trial/trial.ts';
import { noteAcknowledged } from '../../run/history-file.ts';
import { storedKeys } from './master-read.ts';
import { keyRows } from '../../judge/presence.ts';
import { contentsOf } from '../../traffic/lab-messages.ts';

export async function assertOversizedMessageRefused(trial: Trial, server: PlannedServer): Promise<void> {
  const { cluster, operator, group, options } = trial;
  const key = 'oversized-0';
  const message = contentsOf(key, Number(cluster.configOf(server).mappedFileSizeCommitLog) + 1);
  const { outcome } = await operator.send(
    addressOf(server),
    'PG_oversized',
    { topic, brokerName: group, queueId: 0 },
    message,
  );
  if (outcome.kind === 'SEND_OK') {
    noteAcknowledged(options.evidenceFolder, key);
    const keys = storedKeys(trial, server);
    assertNoViolations(
      trial.history.record({
        type: 'presence',
        kind: 'message',
        sent: [{ key }],
        served: keys && keyRows(keys),
        wait: 'full',
      }).violations,
      options.evidenceFolder,
    );
  }
  if (outcome.kind !== 'refused')
    throw new BrokenPromise(`${server.name} answered a message of ${message.body.length} bytes with ${outcome.kind}.`, {
      id: 'oversized-message-refused',
      fields: { outcome: outcome.kind },
    });
}
