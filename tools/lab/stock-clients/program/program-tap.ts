// Records the messages that pass between a program and the brokers. The commit logs cannot tell whose fault a loss is: an isolated master
// also stores and delivers messages that it never acknowledges, and truncates them later.
import { parseAddress } from '../../../../reference-impl/base/address.ts';
import { decodeBatch } from '../../../../reference-impl/message/batch.ts';
import { decodeProperties } from '../../../../reference-impl/message/properties.ts';
import { decodeRecords } from '../../../../reference-impl/message/record.ts';
import type { StoredMessage } from '../../../../reference-impl/message/types.ts';
import { RequestCode, ResponseCode } from '../../../../reference-impl/remoting/codes.ts';
import { decodeSendMessage } from '../../../../reference-impl/remoting/commands/produce/send-message.ts';
import type { RemotingCommand } from '../../../../reference-impl/remoting/types.ts';
import type { AsyncDisposableStack } from '../../../base/disposable-stack.ts';
import type { OutcomeKind, SendAttempt } from '../../check/ledger.ts';
import type { PlannedServer } from '../../cluster/plan-servers.ts';
import { reserveBrokerPort } from '../../machine/ports.ts';
import { type AddressMap, flagResponse } from '../../network/address-rewrite.ts';
import { openRelay } from '../../network/relay.ts';

type Response = Pick<
  SendAttempt,
  'answeredMs' | 'outcome' | 'code' | 'remark' | 'queueId' | 'queueOffset' | 'offsetMsgId'
>;

/** One message of a send request. Its outcome is `unknown` until the broker responds. */
export interface TappedSend extends Response {
  /** Candidates for the id that the program gave the message: its keys, and its body if that is short. */
  readonly names: readonly string[];
  readonly broker: string;
  readonly sentMs: number;
}

export interface StoredPlace {
  readonly names: readonly string[];
  readonly queueId: number;
  readonly queueOffset: number;
}

const sendCodes: ReadonlySet<number> = new Set([
  RequestCode.SEND_MESSAGE,
  RequestCode.SEND_MESSAGE_V2,
  RequestCode.SEND_BATCH_MESSAGE,
]);
const readCodes: ReadonlySet<number> = new Set([
  RequestCode.PULL_MESSAGE,
  RequestCode.LITE_PULL_MESSAGE,
  RequestCode.POP_MESSAGE,
]);
const redeliveryCodes: ReadonlySet<number> = new Set([RequestCode.CONSUMER_SEND_MSG_BACK, RequestCode.POP_MESSAGE]);
const storedOutcomes: ReadonlyMap<number, OutcomeKind> = new Map([
  [ResponseCode.SUCCESS, 'SEND_OK'],
  [ResponseCode.FLUSH_DISK_TIMEOUT, 'FLUSH_DISK_TIMEOUT'],
  [ResponseCode.FLUSH_SLAVE_TIMEOUT, 'FLUSH_SLAVE_TIMEOUT'],
  [ResponseCode.SLAVE_NOT_AVAILABLE, 'SLAVE_NOT_AVAILABLE'],
]);
const deferringProperties = ['TRAN_MSG', 'DELAY', 'TIMER_DELIVER_MS', 'TIMER_DELAY_MS', 'TIMER_DELAY_SEC'];
/** Clients with `vipChannelEnabled` connect to the broker's port minus this number. */
const fastPortDistance = 2;
const namingBodyBytesMax = 1024;

export class ProgramTap {
  readonly sends: TappedSend[] = [];
  /** The messages that a broker returned to the consumer. */
  readonly deliveries: StoredPlace[] = [];
  /** The consumer uses retries or POP, so a message can be delivered after its group's offset has passed it. */
  hasRedeliveries = false;
  /** The program has sent a transactional, delayed or timer message. */
  hasDeferred = false;
  readonly #topic: string;

  constructor(topic: string) {
    this.#topic = topic;
  }

  /** Opens a relay for each broker. Returns a map from each broker's announced address to that of its relay. */
  async open(brokers: readonly PlannedServer[], resources: AsyncDisposableStack): Promise<AddressMap> {
    const detours: Record<string, string> = {};
    for (const { name, ports } of brokers) {
      const { host, port } = parseAddress(ports[0].listens);
      const own = await reserveBrokerPort();
      for (const below of [0, fastPortDistance]) {
        const ends = { listen: `127.0.0.1:${own - below}`, upstream: `${host}:${port - below}` };
        resources.use(await openRelay({ ...ends, dialler: {}, server: {}, watch: () => this.watch(name) }));
      }
      detours[ports[0].announced] = `127.0.0.1:${own}`;
    }
    return detours;
  }

  /** Returns the observer of one connection to a broker. */
  watch(broker: string): (frame: RemotingCommand) => void {
    const waiting = new Map<number, readonly TappedSend[]>();
    const reading = new Set<number>();
    return (frame) => {
      const { code, flag, opaque, body } = frame;
      if ((flag & flagResponse) === 0) {
        this.hasRedeliveries ||= redeliveryCodes.has(code);
        if (sendCodes.has(code)) waiting.set(opaque, this.#record(frame, broker));
        if (readCodes.has(code)) reading.add(opaque);
        return;
      }
      if (reading.delete(opaque) && body !== null)
        for (const message of decodeRecords(body))
          if (message.topic === this.#topic) this.deliveries.push(placeOf(message));
      for (const [i, send] of (waiting.get(opaque) ?? []).entries()) Object.assign(send, responseOf(frame, i));
      waiting.delete(opaque);
    };
  }

  #record({ code, extFields, body }: RemotingCommand, broker: string): TappedSend[] {
    const { topic, batch, properties, queueId } = decodeSendMessage(code, extFields);
    if (topic !== this.#topic || body === null) return [];
    const given = decodeProperties(properties);
    this.hasDeferred ||= deferringProperties.some((name) => !['0', 'false'].includes(given.get(name) ?? '0'));
    const sentMs = Date.now();
    const sends = (batch ? decodeBatch(body) : [{ properties, body }]).map(
      (message): TappedSend => ({
        names: namesOf(message),
        broker,
        sentMs,
        queueId,
        outcome: 'unknown',
        answeredMs: sentMs,
        code: null,
        remark: null,
        queueOffset: null,
        offsetMsgId: null,
      }),
    );
    this.sends.push(...sends);
    return sends;
  }
}

export function placeOf(message: StoredMessage): StoredPlace {
  return { names: namesOf(message), queueId: message.queueId, queueOffset: message.queueOffset };
}

/** The keys of a message, and its body if that is short. */
function namesOf({ properties, body }: { readonly properties: string; readonly body: Uint8Array }): string[] {
  const keys = decodeProperties(properties).get('KEYS') ?? '';
  const text = body.length <= namingBodyBytesMax ? Buffer.from(body).toString() : '';
  return [keys, ...keys.split(' '), text].filter((name) => name !== '');
}

/** @param index the position of the message in its batch */
function responseOf({ code, remark, extFields }: RemotingCommand, index: number): Partial<Response> {
  const outcome = storedOutcomes.get(code) ?? 'refused';
  const answer = { answeredMs: Date.now(), outcome, code, remark };
  if (outcome === 'refused') return answer;
  const { queueId, queueOffset, msgId = '' } = extFields ?? {};
  const ids = msgId.split(',');
  return {
    ...answer,
    queueId: Number(queueId),
    queueOffset: Number(queueOffset) + index,
    offsetMsgId: ids[index] ?? ids[0],
  };
}
