import { connect } from 'node:net';
import { setTimeout as delay } from 'node:timers/promises';
import { RequestCode } from '../../../reference-impl/remoting/codes.ts';
import { decodeFrame } from '../../../reference-impl/remoting/frame.ts';
import { FrameSplitter } from '../../../reference-impl/remoting/frame-splitter.ts';
import { type Violation, violationsOf } from '../judge/history/ledger.ts';
import { ConditionFailure } from '../../base/errors.ts';
import { until } from '../../base/waiting/until.ts';
import { currentSettings, replicasOf, type WatchedGroup } from '../assertions/group/watched-group.ts';
import { changedTopic } from './changes/changed-entries.ts';
import { readerGroups } from './reader-groups.ts';

/** No other check sends to this queue. */
const queueId = 4;
const bodyBytes = 1_000_000;
/** Enough responses to overflow the socket buffers of a client that is not reading. */
const questions = 24;
const lateMs = 200;

/** Requests many large responses from the master, pauses reading, and checks that all of them arrive afterwards. */
export async function checkSlowReader(group: WatchedGroup, address: string): Promise<Violation[]> {
  const { operator } = group.observer;
  const { account = null, tls = null, addressBook } = group.clientOptions('new');
  const deadline = { deadlineMs: group.deadlines.online };
  // The raw requests below are neither signed nor encrypted.
  if (account !== null || tls !== null) return [];
  // Apache RocketMQ acknowledges and drops a message larger than a commit log file. A separate scenario covers that.
  if (replicasOf(group).some((replica) => Number(currentSettings(replica).mappedFileSizeCommitLog) <= bodyBytes))
    return [];
  const target = { topic: changedTopic, brokerName: group.name, queueId };
  const queueOffset = await operator.maxOffset(address, changedTopic, queueId).catch(() => 0);
  const sent = await operator
    .send(address, 'PG_large', target, { body: Buffer.alloc(bodyBytes, 'much ') })
    .catch(() => null);
  if (sent?.outcome.kind !== 'SEND_OK') return [];
  const place = { consumerGroup: readerGroups.slowReader, topic: changedTopic, queueId, queueOffset, maxMsgNums: 1 };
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
    for (let opaque = 0; opaque < questions; opaque++) socket.write(question(opaque, message!.physicalOffset));
    await delay(lateMs);
    socket.resume();
    const areAll = (answers: number) => answers === questions;
    await until('a slow reader receives every response', () => seen.answers, areAll, deadline);
    return [];
  } catch (thrown) {
    if (!(thrown instanceof ConditionFailure)) throw thrown;
    const rows = [{ address, questions, answers: seen.answers }];
    return violationsOf('answers', rows, 'clients that paused reading never received all their responses');
  } finally {
    socket.destroy();
  }
}

function question(opaque: number, offset: number): Buffer {
  const extFields = { offset: String(offset) };
  const command = { code: RequestCode.VIEW_MESSAGE_BY_ID, language: 'JAVA', version: 0, opaque, flag: 0, extFields };
  const header = Buffer.from(JSON.stringify(command));
  const lengths = Buffer.alloc(8);
  lengths.writeInt32BE(4 + header.length, 0);
  lengths.writeInt32BE(header.length, 4);
  return Buffer.concat([lengths, header]);
}
