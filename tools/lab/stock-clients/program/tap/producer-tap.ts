import { crc32 } from 'node:zlib';
import { decodeBatch } from '../../../../../reference-impl/message/batch.ts';
import { decodeProperties } from '../../../../../reference-impl/message/properties.ts';
import { SysFlag } from '../../../../../reference-impl/message/types.ts';
import { ResponseCode } from '../../../../../reference-impl/remoting/codes.ts';
import type { SendMessageHeader } from '../../../../../reference-impl/remoting/commands/produce/send-message.ts';
import { languageName } from '../../../../../reference-impl/remoting/language.ts';
import type { ExtFields, RemotingCommand } from '../../../../../reference-impl/remoting/types.ts';
import type { OutcomeKind } from '../../../judge/history/ledger.ts';
import { messagePartChecksums } from './message-contents.ts';
import { fingerprintOf, MessageKeys } from './message-keys.ts';
import { extractIdCandidates } from './message-names.ts';
import type { ProducerDecision, SendResponse, TappedSend } from '../../../judge/program/traffic.ts';

export type ResponseHandler = (response: RemotingCommand) => void;

/** The producer group of the messages that the lab sends for `--feed`. */
export const feedProducerGroup = 'PG_SWITCHLAB_FEED';
const flagOneway = 2;
const storedOutcomes: ReadonlyMap<number, OutcomeKind> = new Map([
  [ResponseCode.SUCCESS, 'SEND_OK'],
  [ResponseCode.FLUSH_DISK_TIMEOUT, 'FLUSH_DISK_TIMEOUT'],
  [ResponseCode.FLUSH_SLAVE_TIMEOUT, 'FLUSH_SLAVE_TIMEOUT'],
  [ResponseCode.SLAVE_NOT_AVAILABLE, 'SLAVE_NOT_AVAILABLE'],
]);
const decisions: Readonly<Record<string, ProducerDecision>> = {
  [SysFlag.TRANSACTION_COMMIT]: 'commit',
  [SysFlag.TRANSACTION_ROLLBACK]: 'rollback',
};

/** Records the requests of a program's producers. */
export class ProducerTap {
  readonly sends: TappedSend[] = [];
  readonly keys = new MessageKeys();
  /** The encoded properties of each message, by key. They are needed for filters, and are not saved. */
  readonly properties = new Map<string, string>();
  /** The language that the program's client library declares. */
  language: string | undefined;
  readonly delaysMs: readonly number[];

  /** @param delaysMs the brokers' delay levels */
  constructor(delaysMs: readonly number[]) {
    this.delaysMs = delaysMs;
  }

  send({ body, flag, language }: RemotingCommand, header: SendMessageHeader, broker: string): ResponseHandler {
    const { topic, batch, properties, queueId, sysFlag, bornTimestamp, producerGroup } = header;
    const sentMs = Date.now();
    const isFed = producerGroup === feedProducerGroup;
    const bytes = body ?? Buffer.alloc(0);
    if (!isFed) this.language = languageName(language);
    const ofRequest = decodeProperties(properties);
    const sends = Array.from(
      batch ? decodeBatch(bytes) : [{ flag: header.flag, properties, body: bytes }],
      (message) => {
        const given = decodeProperties(message.properties);
        const fingerprint = fingerprintOf(message, bornTimestamp);
        const isTransactional = given.get('TRAN_MSG') === 'true';
        // Ignore a message's properties that the batch overrides, because a property of a batch can replace that of its
        // messages.
        const kept = [...given].filter(([name, value]) => (ofRequest.get(name) ?? value) === value);
        const send: TappedSend = {
          key: this.keys.next(topic, fingerprint),
          topic,
          tags: given.get('TAGS'),
          bodyCrc: fingerprint.bodyCrc,
          keysCrc: given.has('KEYS') ? crc32(given.get('KEYS')!) : undefined,
          contents: messagePartChecksums(fingerprint.bodyCrc, kept),
          ...extractIdCandidates(given.get('KEYS') ?? '', message.body, sysFlag),
          broker,
          sentMs,
          isFed,
          isOneway: (flag & flagOneway) !== 0,
          ...(isTransactional
            ? { decisions: [] }
            : { dueMs: this.#dueMs(given, sentMs), hasDelayLevel: Number(given.get('DELAY')) > 0 }),
          queueId,
          outcome: 'unknown',
          answeredMs: sentMs,
          code: null,
          remark: null,
          queueOffset: null,
          offsetMsgId: null,
        };
        this.keys.add(send, fingerprint);
        this.properties.set(send.key, message.properties);
        this.sends.push(send);
        return send;
      },
    );
    return (response) => sends.forEach((send, i) => Object.assign(send, responseOf(response, i)));
  }

  endTransaction({ msgId, commitOrRollback = '' }: ExtFields): void {
    const sends = this.keys.sendsWith(msgId);
    for (const send of sends)
      if (send.key === sends.at(-1)!.key && send.decisions !== undefined)
        Object.assign(send, {
          decisions: [...send.decisions, decisions[commitOrRollback] ?? 'unknown'],
          decidedMs: Date.now(),
        });
  }

  /** Records a recall request. The message is identified by the UNIQ_KEY at the end of the recall handle. */
  recall({ recallHandle = '' }: ExtFields): ResponseHandler {
    const uniqKey = Buffer.from(recallHandle, 'base64url').toString().split(' ').at(-1);
    const sends = [...this.keys.sendsWith(uniqKey)];
    const unrecalled = sends.filter(({ isRecalled }) => !isRecalled);
    for (const send of unrecalled) Object.assign(send, { isRecalled: true });
    return ({ code }) => {
      if (!storedOutcomes.has(code)) for (const send of unrecalled) Object.assign(send, { isRecalled: false });
      if (code === ResponseCode.SUCCESS)
        for (const send of sends) Object.assign(send, { isRecalled: true, recalledMs: send.recalledMs ?? Date.now() });
    };
  }

  /**
   * Returns when a delayed or timer message is due, or undefined for any other message. The properties are tried in the
   * broker's order of precedence. Source: `HookUtils`, 5.3.3.
   */
  #dueMs(properties: ReadonlyMap<string, string>, sentMs: number): number | undefined {
    const value = (name: string) => Number(properties.get(name));
    const delaysMs = [
      this.delaysMs[Math.min(value('DELAY'), this.delaysMs.length) - 1] ?? 0,
      value('TIMER_DELAY_SEC') * 1000,
      value('TIMER_DELAY_MS'),
      value('TIMER_DELIVER_MS') - sentMs,
    ];
    const delayMs = delaysMs.find((ms) => ms > 0);
    return delayMs && sentMs + delayMs;
  }
}

/**
 * Extracts the outcome for one message from the response to a send request.
 * @param index the position of the message in its batch
 */
function responseOf({ code, remark, extFields }: RemotingCommand, index: number): Partial<SendResponse> {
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
