import { errorText } from '../../base/errors.ts';
import type { DataVersion } from '../../remoting/bodies/data-version.ts';
import { RequestCode, ResponseCode } from '../../remoting/codes.ts';
import { updateConsumerOffset } from '../../remoting/commands/offsets/update-consumer-offset.ts';
import { decodeHeader, textOrNullLiteral } from '../../remoting/header.ts';
import type { Connection, RemotingCommand, RequestHandler } from '../../remoting/types.ts';
import { type Broker, type RequestHandlersByCode, isSlave } from '../broker.ts';
import { allTopicsResponse } from '../topics/handlers.ts';
import { isFromElectableSlave } from './electable.ts';

const onewayFlag = 2;
/**
 * How long an admin request waits for a slave to copy its change. After that, the request succeeds without the slave's
 * confirmation.
 */
const copyTimeoutMs = 1000;

const { GET_ALL_CONSUMER_OFFSET, GET_ALL_MESSAGE_REQUEST_MODE, GET_ALL_SUBSCRIPTIONGROUP_CONFIG } = RequestCode;

/**
 * For each admin request, the tables that a slave must copy afterwards, in addition to the topics. Each table is given
 * as the code of the request that fetches it.
 */
const changedTables: Readonly<Record<number, readonly number[]>> = {
  [RequestCode.UPDATE_AND_CREATE_TOPIC]: [],
  [RequestCode.UPDATE_AND_CREATE_TOPIC_LIST]: [],
  [RequestCode.UPDATE_AND_CREATE_STATIC_TOPIC]: [],
  [RequestCode.DELETE_TOPIC_IN_BROKER]: [GET_ALL_CONSUMER_OFFSET],
  [RequestCode.UPDATE_AND_CREATE_SUBSCRIPTIONGROUP]: [GET_ALL_SUBSCRIPTIONGROUP_CONFIG],
  [RequestCode.UPDATE_AND_CREATE_SUBSCRIPTIONGROUP_LIST]: [GET_ALL_SUBSCRIPTIONGROUP_CONFIG],
  [RequestCode.UPDATE_AND_GET_GROUP_FORBIDDEN]: [GET_ALL_SUBSCRIPTIONGROUP_CONFIG],
  [RequestCode.DELETE_SUBSCRIPTIONGROUP]: [GET_ALL_SUBSCRIPTIONGROUP_CONFIG, GET_ALL_CONSUMER_OFFSET],
  [RequestCode.SET_MESSAGE_REQUEST_MODE]: [GET_ALL_SUBSCRIPTIONGROUP_CONFIG, GET_ALL_MESSAGE_REQUEST_MODE],
  [RequestCode.INVOKE_BROKER_TO_RESET_OFFSET]: [GET_ALL_CONSUMER_OFFSET],
  [RequestCode.CLONE_GROUP_OFFSET]: [GET_ALL_CONSUMER_OFFSET],
  [RequestCode.UPDATE_CONSUMER_OFFSET]: [GET_ALL_CONSUMER_OFFSET],
};

interface ElectableSlave {
  readonly connection: Connection;
  readonly brokerId: number;
  /** The version of the slave's topic table. */
  topicsVersion: DataVersion;
}

/** Delays the response to an admin change until every slave that could be elected master has copied the change. */
export class AdminChangeReplicator {
  readonly #broker: Broker;
  readonly #slaves = new Map<Connection, ElectableSlave>();
  /** The tables that changed since the slaves were last notified. */
  readonly #changed = new Set<number>();
  #copying: Promise<void> = Promise.resolve();
  /** The next round of copying, which starts after the current round and covers all changes made until then. */
  #next: Promise<void> | null = null;

  constructor(broker: Broker) {
    this.#broker = broker;
  }

  wrap(handlers: RequestHandlersByCode): RequestHandlersByCode {
    const wrapped: Record<number, RequestHandler> = { ...handlers };
    const list = handlers[RequestCode.GET_ALL_TOPIC_CONFIG]!;
    wrapped[RequestCode.GET_ALL_TOPIC_CONFIG] = (request, connection) => {
      if (isFromElectableSlave(request)) this.#join(connection, Number(request.extFields!.copyingBrokerId));
      return list(request, connection);
    };
    for (const [code, tables] of Object.entries(changedTables)) {
      const handler = handlers[Number(code)];
      if (handler !== undefined) wrapped[Number(code)] = this.#waitingForSlaves(handler, tables);
    }
    return wrapped;
  }

  #waitingForSlaves(handler: RequestHandler, tables: readonly number[]): RequestHandler {
    return (request, connection) => {
      const isWaiting = this.#electable.length > 0 && this.#isAdminChange(request);
      const answer = handler(request, connection);
      if (!isWaiting) return answer;
      // The handler has already changed the tables, so the copy can start now. If `answer` is still pending, it is only
      // waiting for the NameServers.
      return Promise.all([answer, this.#copied(tables)]).then(([response]) => response!);
    };
  }

  #join(connection: Connection, brokerId: number): void {
    this.#slaves.set(connection, { connection, brokerId, topicsVersion: this.#broker.topics.version.copy() });
    for (const slave of this.#slaves.keys()) if (slave.closed) this.#slaves.delete(slave);
  }

  get #electable(): ElectableSlave[] {
    const { role } = this.#broker;
    if (isSlave(this.#broker)) return [];
    const members = role.ha !== null && 'syncStateSet' in role.ha ? role.ha.syncStateSet.members : null;
    const isElectable = ({ connection, brokerId }: ElectableSlave) =>
      !connection.closed && (members === null || members.has(brokerId));
    return [...this.#slaves.values()].filter(isElectable);
  }

  /**
   * Whether a request is an admin change. An offset update counts as one only if it moves the offset backwards and is
   * not oneway, which distinguishes it from a consumer's update.
   */
  #isAdminChange({ code, flag, extFields }: RemotingCommand): boolean {
    if (code !== RequestCode.UPDATE_CONSUMER_OFFSET) return true;
    if ((flag & onewayFlag) !== 0) return false;
    const { consumerGroup, topic, queueId, commitOffset } = decodeHeader(updateConsumerOffset.request, extFields);
    const known = this.#broker.offsets.query(textOrNullLiteral(consumerGroup), textOrNullLiteral(topic), queueId ?? 0);
    return commitOffset !== null && commitOffset < known;
  }

  #copied(tables: readonly number[]): Promise<void> {
    for (const table of tables) this.#changed.add(table);
    this.#next ??= this.#copying = this.#copying.then(() => this.#notifySlaves());
    return this.#next;
  }

  async #notifySlaves(): Promise<void> {
    const tables = [...this.#changed].join(',');
    this.#changed.clear();
    this.#next = null;
    await Promise.all(this.#electable.map((slave) => this.#notifySlave(slave, tables)));
  }

  /**
   * Notifies one slave of the changes. If the slave fails to copy them, the master stops waiting for it until it next
   * requests the topics.
   */
  async #notifySlave(slave: ElectableSlave, tables: string): Promise<void> {
    const { connection, topicsVersion } = slave;
    const { log, topics } = this.#broker;
    const { body } = allTopicsResponse(this.#broker, topicsVersion);
    slave.topicsVersion = topics.version.copy();
    try {
      const request = { code: RequestCode.GET_ALL_TOPIC_CONFIG, extFields: { tables }, body };
      const { code, remark } = await connection.request(request, copyTimeoutMs);
      if (code === ResponseCode.SUCCESS) return;
      log.warn({ slave: connection.remoteAddress, code, remark }, 'a slave did not copy a change');
    } catch (thrown) {
      log.warn({ slave: connection.remoteAddress, reason: errorText(thrown) }, 'a slave did not copy a change');
    }
    if (this.#slaves.get(connection) === slave) this.#slaves.delete(connection);
  }
}
