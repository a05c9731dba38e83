import { connect } from 'node:net';
import { setTimeout as delay } from 'node:timers/promises';
import { RequestCode } from '../../../reference-impl/remoting/codes.ts';
import { decodeFrame } from '../../../reference-impl/remoting/frame.ts';
import { FrameSplitter } from '../../../reference-impl/remoting/frame-splitter.ts';
import { type Violation, violationsFromRows } from '../judge/history/ledger.ts';
import { ConditionFailure } from '../../base/errors.ts';
import { until } from '../../base/waiting/until.ts';
import { currentSettings, replicasOf, type WatchedGroup } from '../assertions/group/watched-group.ts';
import { changedTopicName } from './changes/changed-entries.ts';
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

/** Requests many large responses from the master, pauses reading, and checks that all of them arrive afterwards. */
export async function checkSlowReader(group: WatchedGroup, address: string): Promise<Violation[]> {
  const { operator } = group.observer;
  const { account = null, tls = null, addressBook } = group.clientOptions('new');
  const deadline = { deadlineMs: group.deadlines.online };
  // Skip the check if access control or TLS is in use, because the raw requests below are neither signed nor encrypted.
  if (account !== null || tls !== null) return [];
  // Skip the check if the message would not fit in a commit log file: Apache RocketMQ acknowledges and drops such a
  // message. A separate scenario covers that.
  if (replicasOf(group).some((replica) => Number(currentSettings(replica).mappedFileSizeCommitLog) <= bodyBytes))
    return [];
  const target = { topic: changedTopicName, brokerName: group.name, queueId };
  const queueOffset = await operator.maxOffset(address, changedTopicName, queueId).catch(() => 0);
  const sent = await operator
    .send(address, 'PG_large', target, { body: Buffer.alloc(bodyBytes, 'much ') })
    .catch(() => null);
  if (sent?.outcome.kind !== 'SEND_OK') return [];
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
    const areAll = (answers: number) => answers === requestCount;
    await until('a slow reader receives every response', () => seen.answers, areAll, deadline);
    return [];
  } catch (thrown) {
    if (!(thrown instanceof ConditionFailure)) throw thrown;
    const rows = [{ address, questions: requestCount, answers: seen.answers }];
    return violationsFromRows('answers', rows, 'clients that paused reading never received all their responses');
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
