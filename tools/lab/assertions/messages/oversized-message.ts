import type { PlannedServer } from '../../cluster/plan-servers.ts';
import { assertNoViolations } from '../../run/violations.ts';
import { topic, type Trial } from '../../trial/trial.ts';
import { noteAcknowledged } from '../../run/history-file.ts';
import { keysInBrokerLog } from './master-read.ts';
import { DirectSender } from '../../trial/direct-sender.ts';
import { arrivalEvidence } from '../../judge/history/messages-reading.ts';
import { keyRows } from '../../judge/history/ledger.ts';

export async function assertOversizedMessageRefused(trial: Trial, server: PlannedServer): Promise<void> {
  const { cluster, options } = trial;
  const key = 'oversized-0';
  const bodyBytes = Number(cluster.configOf(server).mappedFileSizeCommitLog) + 1;
  const { outcome } = await trial.with(DirectSender).send(server, { topic, queueId: 0 }, { keys: [key], bodyBytes });
  if (outcome.kind === 'SEND_OK') {
    noteAcknowledged(options.evidenceFolder, key);
    const keys = keysInBrokerLog(trial, server);
    const { violations } = trial.history.record({ ...arrivalEvidence([{ key }], keys && keyRows(keys)), wait: 'full' });
    assertNoViolations(violations, options.evidenceFolder);
  }
  const response = { broker: server.name, bodyBytes, outcome: outcome.kind };
  trial.history.assertProbe('oversized-message', outcome.kind === 'refused' ? [] : [response]);
}
