import { parseOffsetMsgId } from '../../message/ids.ts';
import { decodeProperties } from '../../message/properties.ts';
import { decodeRecord } from '../../message/record.ts';
import type { StoredMessage } from '../../message/types.ts';
import { RequestCode } from '../../remoting/codes.ts';
import { checkTransactionState } from '../../remoting/commands/produce/check-transaction-state.ts';
import { endTransaction } from '../../remoting/commands/produce/end-transaction.ts';
import { decodeHeader, encodeHeader, type HeaderInit, type DecodedHeader } from '../../remoting/header.ts';
import type { RemotingCommand } from '../../remoting/types.ts';
import { type TestBroker, until } from '../test-broker.fixture.ts';

export const TransactionDecision = { unknown: 0, commit: 8, rollback: 12 } as const;
export type TransactionDecision = keyof typeof TransactionDecision;

/** A half message's location, from its send response. */
export interface SentHalf {
  readonly uniqKey: string;
  readonly queueOffset: number;
  readonly physicalOffset: number;
}

export interface ReceivedCheck {
  readonly header: DecodedHeader<typeof checkTransactionState.request>;
  readonly message: StoredMessage;
  /** The KEYS property. */
  readonly key: string;
}

/** A test producer of half messages, whose `answers` callback decides each check by the KEYS property. */
export class TransactionProducer {
  readonly questions: ReceivedCheck[] = [];
  readonly #lab: TestBroker;
  readonly #group: string;

  constructor(lab: TestBroker, group: string, answers: (key: string) => TransactionDecision) {
    this.#lab = lab;
    this.#group = group;
    lab.client.handle(checkTransactionState.code, (request, connection) => {
      const header = decodeHeader(checkTransactionState.request, request.extFields);
      const message = decodeRecord(request.body!);
      const key = decodeProperties(message.properties).get('KEYS') ?? '';
      this.questions.push({ header, message, key });
      const fields = {
        commitLogOffset: header.commitLogOffset,
        tranStateTableOffset: header.tranStateTableOffset,
        fromTransactionCheck: true,
      };
      connection.oneway({ code: endTransaction.code, extFields: this.#fields(answers(key), fields) });
      return undefined;
    });
  }

  /** Sends a heartbeat, so that the broker can send checks. It expires after two minutes. */
  async beat(): Promise<void> {
    const body = JSON.stringify({
      clientID: 'client',
      consumerDataSet: [],
      producerDataSet: [{ groupName: this.#group }],
    });
    await this.#lab.ask(RequestCode.HEART_BEAT, null, body);
  }

  async asked(key: string, times = 1): Promise<void> {
    const count = () => this.questions.filter((question) => question.key === key).length;
    await until(
      () => count() >= times,
      () => `asked about ${key} ${count()} times`,
      20_000,
    );
  }

  async send(topic: string, key: string, more = '', queueId = 0): Promise<SentHalf> {
    const uniqKey = `id-of-${key}`;
    const halfProperties = { TRAN_MSG: 'true', PGROUP: this.#group, KEYS: key, UNIQ_KEY: uniqKey };
    const text = Object.entries(halfProperties).map(([name, value]) => `${name}\u0001${value}\u0002`);
    const options = { queueId, more: { f: '4', h: '7' }, body: `body of ${key}` };
    const { code, remark, extFields } = await this.#lab.send(topic, text.join('') + more, options);
    if (code !== 0) throw new Error(`${code} ${remark}`);
    const { physicalOffset } = parseOffsetMsgId(extFields!.msgId!)!;
    return { uniqKey, queueOffset: Number(extFields!.queueOffset), physicalOffset };
  }

  end(
    half: SentHalf,
    decision: TransactionDecision,
    more: HeaderInit<typeof endTransaction.request> = {},
  ): Promise<RemotingCommand> {
    const place = { tranStateTableOffset: half.queueOffset, commitLogOffset: half.physicalOffset };
    return this.#lab.ask(endTransaction.code, this.#fields(decision, { ...place, ...more }));
  }

  #fields(decision: TransactionDecision, more: HeaderInit<typeof endTransaction.request>) {
    const fields = {
      producerGroup: this.#group,
      commitOrRollback: TransactionDecision[decision],
      fromTransactionCheck: false,
    };
    return encodeHeader(endTransaction.request, { ...fields, ...more });
  }
}
