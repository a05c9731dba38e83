import assert from 'node:assert/strict';
import { ManualClock } from '../../base/manual-clock.fixture.ts';
import { decodeProperties, encodeProperties } from '../../message/properties.ts';
import { decodeRecords } from '../../message/record.ts';
import { parseFastjson } from '../../base/fastjson.ts';
import { decodeSingleFrame, type GoldenEntry } from '../../remoting/golden.ts';
import type { ExtFields, RemotingCommand } from '../../remoting/types.ts';
import { type TestBroker, startTestBroker } from '../test-broker.fixture.ts';
import { RequestCode } from '../../remoting/codes.ts';

// Replays recorded POP requests at their recorded times, so that their receipt handles stay valid.

/** Remarks that are specific to the recording: Java exceptions and client addresses. */
const foreignText = /^java\./;
const consumer = /consumer:\[.*\]$/;
const lists = new Set(['startOffsetInfo', 'msgOffsetInfo']);

interface RecordedMessage {
  readonly topic: string;
  readonly queueId: number;
  readonly properties: Readonly<Record<string, string>>;
  readonly body: string;
}

export class PopReplay implements AsyncDisposable {
  readonly lab: TestBroker;
  readonly clock: ManualClock;
  /** This broker's revive queue by `popTime`, to replace the one in a recorded receipt handle. */
  readonly #reviveQids = new Map<string, string>();

  private constructor(lab: TestBroker, clock: ManualClock) {
    this.lab = lab;
    this.clock = clock;
  }

  static async start(startMs: number, brokerClusterName = 'LabCluster'): Promise<PopReplay> {
    const clock = new ManualClock(startMs);
    const config = { brokerClusterName, enablePropertyFilter: true };
    return new PopReplay(await startTestBroker('new', config, undefined, undefined, clock), clock);
  }

  async createTopic(topic: string, queues: number): Promise<void> {
    const fields = { readQueueNums: String(queues), writeQueueNums: String(queues), perm: '6', order: 'false' };
    const answer = await this.lab.ask(RequestCode.UPDATE_AND_CREATE_TOPIC, {
      topic,
      defaultTopic: 'TBW102',
      topicFilterType: 'SINGLE_TAG',
      ...fields,
    });
    assert.equal(answer.code, 0, answer.remark ?? '');
  }

  /** Performs a POP that happened between two recorded requests. */
  async pop(atMs: number, consumerGroup: string, topic: string, invisibleTime: number): Promise<void> {
    this.passUntil(atMs);
    const fields = {
      consumerGroup,
      topic,
      queueId: '-1',
      maxMsgNums: '32',
      pollTime: '0',
      bornTime: '0',
      initMode: '0',
    };
    const answer = await this.lab.ask(RequestCode.POP_MESSAGE, { ...fields, invisibleTime: String(invisibleTime) });
    assert.equal(answer.code, 0, `nothing for ${consumerGroup} in ${topic}`);
  }

  async send({ topic, queueId, properties, body }: RecordedMessage): Promise<void> {
    const comparedProperties = Object.entries(properties).filter(
      ([name]) => !['MSG_REGION', 'CLUSTER', 'TRACE_ON'].includes(name),
    );
    const answer = await this.lab.send(topic, encodeProperties(comparedProperties, 'new'), { queueId, body });
    assert.equal(answer.code, 0, answer.remark ?? '');
  }

  async ask({ name, hex, responseHex }: GoldenEntry): Promise<void> {
    const request = decodeSingleFrame(Buffer.from(hex, 'hex'));
    const recorded = decodeSingleFrame(Buffer.from(responseHex!, 'hex'));
    this.passUntil(askedAt(request, recorded));
    const answer = await this.#answer({ ...request, extFields: this.#ownHandle(request.extFields) });
    compare(name, answer, recorded);
    const { popTime, reviveQid } = answer.extFields ?? {};
    if (popTime !== undefined && reviveQid !== undefined) this.#reviveQids.set(popTime, reviveQid);
  }

  passUntil(ms: number): void {
    while (this.clock.nowMs() < ms) this.clock.advance(Math.min(100, ms - this.clock.nowMs()));
  }

  /** Sends a request, advancing the clock while the broker keeps it suspended. */
  async #answer(request: RemotingCommand): Promise<RemotingCommand> {
    const answer = this.lab.client.invoke(this.lab.address, request, 20_000);
    if (!(Number(request.extFields?.pollTime ?? 0) > 0)) return answer;
    for (;;) {
      const soon = new Promise<null>((resolve) => setTimeout(resolve, 1, null));
      const answered = await Promise.race([answer, soon]);
      if (answered !== null) return answered;
      this.clock.advance(100);
    }
  }

  #ownHandle(extFields: ExtFields | null): ExtFields | null {
    const words = extFields?.extraInfo?.split(' ') ?? [];
    const replayedQid = this.#reviveQids.get(words[1] ?? '');
    if (extFields === null || replayedQid === undefined) return extFields;
    return { ...extFields, extraInfo: words.with(3, replayedQid).join(' ') };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.lab[Symbol.asyncDispose]();
  }
}

/** Estimates when a recorded request was sent. One that found nothing had waited for its whole `pollTime`. */
function askedAt({ extFields }: RemotingCommand, { code, extFields: answered }: RemotingCommand): number {
  const { bornTime = 0, pollTime = 0 } = extFields ?? {};
  const popTime = Number(answered?.popTime ?? 0);
  const hasWaited = code !== 0 && Number(pollTime) > 0;
  return hasWaited ? Number(bornTime) || popTime - Number(pollTime) : popTime || Number(bornTime);
}

function compare(name: string, answer: RemotingCommand, recorded: RemotingCommand): void {
  assert.equal(answer.code, recorded.code, `${name}: ${answer.remark}`);
  if (!foreignText.test(recorded.remark ?? '')) {
    assert.equal(answer.remark?.replace(consumer, ''), recorded.remark?.replace(consumer, ''), name);
  }
  assert.deepEqual(fieldsOf(answer), fieldsOf(recorded), name);
  assert.deepEqual(contentOf(answer), contentOf(recorded), name);
}

function fieldsOf({ extFields }: RemotingCommand): object {
  const fields = Object.entries(extFields ?? {}).map(([field, value]) => {
    if (field === 'popTime') return [field, value === '0' ? value : 'any'];
    if (field === 'reviveQid') return [field, extFields!.popTime === '0' || value === '999' ? value : 'any'];
    // Round, since the value includes the few ms between two requests.
    if (field === 'invisibleTime') return [field, Math.round(Number(value) / 100)];
    return [field, lists.has(field) ? value.split(';').toSorted() : value];
  });
  return Object.fromEntries(fields) as object;
}

/** Normalizes a body for comparison. Records and lists are sorted, since queues have no defined order. */
function contentOf({ body }: RemotingCommand): unknown {
  if (body === null) return null;
  if (body[0] === 0x7b) {
    const { messageQueueAssignments: list, ...rest } = parseFastjson(body.toString()) as Record<string, unknown>;
    return { ...rest, list: Array.isArray(list) ? list.map((item) => JSON.stringify(item)).toSorted() : null };
  }
  const records = decodeRecords(body).map((message) => {
    const properties = decodeProperties(message.properties);
    if (properties.has('POP_CK')) properties.set('POP_CK', 'any');
    const { topic, queueId, queueOffset, reconsumeTimes } = message;
    const text = message.body.toString();
    return JSON.stringify([topic, queueId, queueOffset, reconsumeTimes, text, [...properties].map(String).toSorted()]);
  });
  return records.toSorted();
}
