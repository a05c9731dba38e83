import { setTimeout as delay } from 'node:timers/promises';
import { producerHeartbeat } from '../../../../reference-impl/client/heartbeat.ts';
import { buildSendRequest } from '../../../../reference-impl/client/send-request.ts';
import { createRemotingClient } from '../../../../reference-impl/remoting/client.ts';
import { RequestCode, ResponseCode } from '../../../../reference-impl/remoting/codes.ts';
import { violationsFromRows } from '../../judge/history/ledger.ts';
import { ConditionFailure } from '../../../base/errors.ts';
import { assertNoViolations } from '../../run/violations.ts';
import type { Trial } from '../../trial/trial.ts';

const topic = 'SwitchlabReplies';
const clientId = 'switchlab@requester';
const producerGroup = 'PG_requester';
const answerMs = 5_000;
/** Time for the broker to notice that a connection has closed. */
const closeDetectionMs = 100;
const maxTries = 5;

/**
 * Asserts that the master delivers a request-reply response to a producer that opened a second connection before its
 * first one closed.
 */
export async function assertReplyAfterReconnect(trial: Trial): Promise<void> {
  const { address } = await trial.listedMaster();
  await trial.operator.createTopic(address, { topicName: topic, readQueueNums: 1, writeQueueNums: 1, perm: 6 });
  const options = trial.cluster.clientOptions('new');
  await using resources = new AsyncDisposableStack();
  const former = createRemotingClient(options);
  const present = createRemotingClient(options);
  resources.defer(() => present.close());
  present.handle(RequestCode.PUSH_REPLY_MESSAGE_TO_CLIENT, () => ({ code: ResponseCode.SUCCESS }));
  for (const client of [former, present])
    await client.invoke(address, producerHeartbeat(clientId, producerGroup, 'new'), answerMs);
  await former.close();
  await delay(closeDetectionMs);
  const target = { topic, brokerName: trial.group, queueId: 0 };
  const properties = { REPLY_TO_CLIENT: clientId, CORRELATION_ID: '1' };
  const context = { release: 'new', producerGroup, bornTimestamp: Date.now(), uniqKey: () => '1' } as const;
  const reply = buildSendRequest(target, { body: Buffer.from('reply'), properties }, context);
  const request = { ...reply, code: RequestCode.SEND_REPLY_MESSAGE_V2 };
  const seen = new Set<string>();
  // Retry, because a busy broker is slow to process the two connections.
  for (let tries = 0; tries < maxTries; tries++) {
    const { code, remark } = await present.invoke(address, request, answerMs);
    if (code === ResponseCode.SUCCESS) return;
    if (!remark?.startsWith('push reply message'))
      throw new ConditionFailure(`The master refuses a reply with code ${code}: ${remark}`, { isLate: true });
    seen.add(`${code} ${remark}`);
    await delay(closeDetectionMs);
  }
  const violations = violationsFromRows(
    'replies',
    [{ address, seen: [...seen] }],
    'replies did not reach a producer that had reconnected',
    { fields: { responses: [...seen].join('\n') } },
  );
  assertNoViolations(violations, trial.options.evidenceFolder);
}
