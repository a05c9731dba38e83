import { producerHeartbeat } from '../../../client/heartbeat.ts';
import { buildRequest } from '../../../client/call.ts';
import { parseOffsetMsgId } from '../../../message/ids.ts';
import { decodeRecord } from '../../../message/record.ts';
import { checkTransactionState } from '../../../remoting/commands/produce/check-transaction-state.ts';
import { endTransaction } from '../../../remoting/commands/produce/end-transaction.ts';
import { decodeHeader } from '../../../remoting/header.ts';
import type { Connection, RemotingCommand } from '../../../remoting/types.ts';
import type { MessageStore } from '../../../store/types.ts';
import { type ApplicationClient, type SimulatedApplication, messagesByKey } from './application.ts';

const topic = 'Decided';
const sendMaxMs = 250;
const heartbeatMs = 300;
const timeoutMs = 400;

/**
 * A workload that sends half messages, commits or rolls back most transactions directly, and leaves the rest to the
 * broker's transaction checks. It verifies that committed messages are delivered exactly once, and that rolled-back
 * messages are never delivered.
 */
export class TransactionApplication implements SimulatedApplication {
  readonly #access: ApplicationClient;
  /** The keys sent, and whether the broker acknowledged each half message. */
  readonly #sent = new Map<string, boolean>();

  constructor(access: ApplicationClient) {
    this.#access = access;
    access.endpoint.handlers.set(checkTransactionState.code, (question, connection) => {
      this.#answer(question, connection);
      return undefined;
    });
    access.world.time.clockOf(access.endpoint.process).every(heartbeatMs, () => this.#sendHeartbeats());
    access.often(sendMaxMs, () => this.#send());
  }

  end(): void {
    this.#access.end();
  }

  #sendHeartbeats(): void {
    const { client, masters, endpoint } = this.#access;
    const beat = producerHeartbeat(endpoint.address, topic, 'new');
    for (const master of masters) client.invoke(master, beat, timeoutMs).catch(() => {}); // A failed heartbeat is covered by the next one.
  }

  async #send(): Promise<void> {
    const { random, coverage } = this.#access.world;
    const key = `half-${this.#sent.size}`;
    this.#sent.set(key, false);
    const properties = { TRAN_MSG: 'true', PGROUP: topic };
    const answer = await this.#access.send(topic, key, { properties });
    if (answer === null) return;
    this.#sent.set(key, true);
    coverage.halfMessages++;
    const { master, client } = this.#access;
    if (random.int(3) === 0 || master === null) return;
    const header = {
      topic,
      producerGroup: topic,
      tranStateTableOffset: Number(answer.extFields!.queueOffset),
      commitLogOffset: parseOffsetMsgId(answer.extFields!.msgId!)!.physicalOffset,
      commitOrRollback: decisionOf(key),
      fromTransactionCheck: false,
      msgId: key,
      transactionId: key,
    };
    await client.invoke(master, buildRequest(endTransaction, header), timeoutMs);
  }

  /** Replies to a transaction check with a one-way request, like Apache's client. */
  #answer(question: RemotingCommand, connection: Connection): void {
    const key = decodeRecord(question.body!).body.toString();
    const header = {
      ...decodeHeader(checkTransactionState.request, question.extFields),
      producerGroup: topic,
      commitOrRollback: decisionOf(key),
      fromTransactionCheck: true,
    };
    void this.#access.client.invokeOneway(connection.remoteAddress, buildRequest(endTransaction, header), timeoutMs);
  }

  broken(log: MessageStore): string | null {
    for (const [key, messages] of messagesByKey(log, topic)) {
      if (!isCommitted(key)) return `${key} was rolled back, and came`;
      if (messages.length > 1) return `${key} came ${messages.length} times`;
    }
    return null;
  }

  missing(log: MessageStore): string | null {
    const there = messagesByKey(log, topic);
    const left = [...this.#sent].find(([key, isStored]) => isStored && isCommitted(key) && !there.has(key));
    return left === undefined ? null : `${left[0]} was committed, and has not come`;
  }
}

function isCommitted(key: string): boolean {
  return Number(key.split('-')[1]) % 3 !== 0;
}

/** Returns the `commitOrRollback` value for a key: 8 commits, 12 rolls back. */
function decisionOf(key: string): number {
  return isCommitted(key) ? 8 : 12;
}
