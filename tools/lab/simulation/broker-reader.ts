import { existsSync } from 'node:fs';
import path from 'node:path';
import type { StoredMessage } from '../../../reference-impl/message/types.ts';
import { RequestCode, ResponseCode } from '../../../reference-impl/remoting/codes.ts';
import { NotYet } from '../../base/errors.ts';
import type { QueueEntry, ServedQueue, StoredLog } from '../judge/invariants/replica-differences.ts';
import { segmentsUpTo } from '../traffic/commit-log.ts';
import { type MessageKind, messageKinds } from '../traffic/workload/kinds.ts';
import type { SimulatedCluster } from './cluster.ts';
import { addressAt, groupName, type SimulatedServer } from './layout.ts';
import { messagesIn } from './records.ts';
import { identify } from './workload.ts';

/** `sysFlag` 4 says that the request carries its subscription. */
const pullFields = {
  consumerGroup: 'TOOLS_CONSUMER',
  maxMsgNums: 32,
  sysFlag: 4,
  commitOffset: 0,
  suspendTimeoutMillis: 0,
  subscription: '*',
  subVersion: 0,
  expressionType: 'TAG',
};

/** Reads what a simulated broker serves, as a consumer would, and its commit log. Methods throw `NotYet` if it does not respond. */
export class BrokerReader {
  readonly server: SimulatedServer;
  readonly logFolder: string;
  readonly dledgerFolder: string | undefined;
  readonly #cluster: SimulatedCluster;
  readonly #address: string;
  readonly #decoded = new Map<Buffer, readonly QueueEntry[]>();

  constructor(cluster: SimulatedCluster, server: SimulatedServer) {
    [this.#cluster, this.server, this.#address] = [cluster, server, addressAt(server.port)];
    this.logFolder = path.join(cluster.storeOf(server), 'commitlog');
    const { dLegerSelfId } = server.settings;
    this.dledgerFolder =
      dLegerSelfId === undefined ? undefined : path.join(cluster.storeOf(server), `dledger-${dLegerSelfId}/data`);
  }

  async logEnd(): Promise<number> {
    const { simulation, layout } = this.#cluster;
    const isElected = layout.roles === 'elected';
    const { code, body } = await simulation.request(
      this.#address,
      isElected ? RequestCode.GET_BROKER_EPOCH_CACHE : RequestCode.GET_BROKER_RUNTIME_INFO,
    );
    if (code !== ResponseCode.SUCCESS) throw new NotYet(`${this.server.name} does not report the end of its log`);
    const { maxOffset, table } = JSON.parse(body.toString()) as { maxOffset: number; table: Record<string, string> };
    return isElected ? maxOffset : Number(table.commitLogMaxOffset);
  }

  /** A DLedger broker has no such files, so only the length of its log is known. */
  async log(): Promise<StoredLog> {
    const maxOffset = await this.logEnd();
    return { maxOffset, segments: existsSync(this.logFolder) ? [...segmentsUpTo(this.logFolder, maxOffset)] : [] };
  }

  /**
   * A topic that the broker lacks has no queues.
   * @param earlier an earlier read, to which only the new messages are added
   */
  async queues(kinds: readonly MessageKind[], earlier: readonly ServedQueue[] = []): Promise<ServedQueue[]> {
    const reads = kinds
      .map((kind) => messageKinds[kind])
      .flatMap(({ topic, queues }) =>
        Array.from({ length: queues }, (_, queueId) => this.#queue(topic, queueId, earlier)),
      );
    return (await Promise.all(reads)).filter((queue) => queue !== undefined);
  }

  async #queue(topic: string, queueId: number, earlier: readonly ServedQueue[]): Promise<ServedQueue | undefined> {
    const name = `${topic}/${queueId}`;
    const messages = [...(earlier.find((queue) => queue.name === name)?.messages ?? [])];
    const pull = (queueOffset: number) =>
      this.#cluster.simulation.request(this.#address, RequestCode.PULL_MESSAGE, {
        ...pullFields,
        topic,
        queueId,
        queueOffset,
      });
    for (let offset = (messages.at(-1)?.queueOffset ?? -1) + 1; ; ) {
      const response = await pull(offset);
      if (response.code === ResponseCode.TOPIC_NOT_EXIST) return undefined;
      // An entry that points into other data can fail every pull, while one beyond the end still gets a response.
      const isDamaged = response.fields.maxOffset === undefined;
      const { fields } = isDamaged ? await pull(Number.MAX_SAFE_INTEGER) : response;
      if (fields.maxOffset === undefined) throw new NotYet(`${this.server.name} does not serve ${name}`);
      messages.push(...this.#entriesIn(response.body));
      const [minOffset, maxOffset] = [Number(fields.minOffset), Number(fields.maxOffset)];
      // From a message that has just expired, a broker skips to the queue's next file, and so over messages that it still has.
      const next = Math.max(minOffset, response.body.length === 0 ? offset + 1 : Number(fields.nextBeginOffset));
      if (isDamaged || next <= offset || next >= maxOffset) return { name, minOffset, maxOffset, messages };
      offset = next;
    }
  }

  #entriesIn(body: Buffer): readonly QueueEntry[] {
    const entryOf = (message: StoredMessage): QueueEntry => {
      const { topic, queueId, queueOffset, physicalOffset, storeTimestamp: storedMs } = message;
      return {
        consumer: 'verdict',
        topic,
        brokerName: groupName,
        address: this.#address,
        queueId,
        queueOffset,
        physicalOffset,
        storedMs,
        ...identify(message),
      };
    };
    if (!this.#decoded.has(body)) this.#decoded.set(body, messagesIn(body).map(entryOf));
    return this.#decoded.get(body)!;
  }
}
