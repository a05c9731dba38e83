import { connect } from 'node:net';
import { setTimeout as delay } from 'node:timers/promises';
import { RequestCode } from '../../../../reference-impl/remoting/codes.ts';
import { decodeFrame } from '../../../../reference-impl/remoting/frame.ts';
import { FrameSplitter } from '../../../../reference-impl/remoting/frame-splitter.ts';
import { until } from '../../../base/waiting/until.ts';
import type { ClusterServer } from '../../cluster/cluster-server.ts';
import type { Trial } from '../../trial/trial.ts';
import { changedTopicName } from './changed-topic.ts';
import { defineCheck, lastPoll } from './check.ts';
import { readerGroups } from './reader-groups.ts';

/** No other check sends to this queue. */
const queueId = 4;
const bodyBytes = 1_000_000;
/**
 * The number of requests to send. Their responses are enough to overflow the socket buffers of a client that is not
 * reading.
 */
const requestCount = 24;
const readPauseMs = 200;

export const slowReader = defineCheck({
  id: 'slow-reader',
  reportedAs: { check: 'answers' },
  class: 'liveness',
  expects: 'a slow client gets all of its responses',
  symptom: 'clients that paused reading never received all their responses',
  followsApplication: true,
  observe: readSlowly,
  violations: unanswered,
});

function unanswered(clients: readonly { readonly questions: number; readonly answers: number }[]) {
  return clients.filter(({ questions, answers }) => answers < questions);
}

/** Requests many large responses from the master, pauses reading, and counts those that arrive afterwards. */
async function readSlowly({ operator, cluster, group, replicas, deadlines }: Trial, { address }: ClusterServer) {
  const { account = null, tls = null, addressBook } = cluster.clientOptions('new');
  const deadline = { deadlineMs: deadlines.online };
  if (account !== null || tls !== null) return { skipped: 'its requests are neither signed nor encrypted' };
  // Apache RocketMQ acknowledges and drops such a message. A separate scenario covers that.
  if (replicas.some(({ currentSettings }) => Number(currentSettings.mappedFileSizeCommitLog) <= bodyBytes))
    return { skipped: 'a large message does not fit into a commit log file' };
  const target = { topic: changedTopicName, brokerName: group, queueId };
  const queueOffset = await operator.maxOffset(address, changedTopicName, queueId).catch(() => 0);
  const sent = await operator
    .send(address, 'PG_large', target, { body: Buffer.alloc(bodyBytes, 'much ') })
    .catch(() => null);
  if (sent?.outcome.kind !== 'SEND_OK') return { skipped: 'the master does not accept a large message' };
  const place = {
    consumerGroup: readerGroups.slowReader,
    topic: changedTopicName,
    queueId,
    queueOffset,
    maxMsgNums: 1,
  };
  const read = async () => (await operator.pull(address, { ...place, suspendTimeoutMillis: 0 })).messages[0];
  const message = await until('a large message can be read', read, (message) => message !== undefined, deadline);
  const seen = { answers: 0 };
  const { host, port } = addressBook.dial(address);
  const socket = connect(port, host).pause();
  try {
    const frames = new FrameSplitter();
    socket
      .on('error', () => undefined)
      .on('data', (chunk: Buffer) => {
        frames.push(chunk);
        for (; frames.next(); seen.answers++) decodeFrame(frames);
      });
    for (let opaque = 0; opaque < requestCount; opaque++)
      socket.write(viewMessageFrame(opaque, message!.physicalOffset));
    await delay(readPauseMs);
    socket.resume();
    const count = () => Promise.resolve([{ address, questions: requestCount, answers: seen.answers }]);
    return await lastPoll('a slow reader receives every response', count, unanswered, deadlines.online);
  } finally {
    socket.destroy();
  }
}

function viewMessageFrame(opaque: number, offset: number): Buffer {
  const extFields = { offset: String(offset) };
  const command = { code: RequestCode.VIEW_MESSAGE_BY_ID, language: 'JAVA', version: 0, opaque, flag: 0, extFields };
  const header = Buffer.from(JSON.stringify(command));
  const lengths = Buffer.alloc(8);
  lengths.writeInt32BE(4 + header.length, 0);
  lengths.writeInt32BE(header.length, 4);
  return Buffer.concat([lengths, header]);
}
