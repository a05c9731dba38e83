import { silentLog } from '../../../base/log.ts';
import { encodeSyncStateSet } from '../../../remoting/bodies/sync-state-set.ts';
import { RequestCode, ResponseCode } from '../../../remoting/codes.ts';
import { encodeTopicRoute, type TopicRouteData } from '../../../remoting/commands/namesrv/get-routeinfo-by-topic.ts';
import { createRemotingServer } from '../../../remoting/server.ts';
import type { ExtFields, ResponseInit } from '../../../remoting/types.ts';

interface Heard {
  readonly code: number;
  readonly extFields: ExtFields;
  /** The size of the request body. */
  readonly bytes: number;
}

/** A mock NameServer and controller in one server, which records the requests it receives. */
export class MockControlPlane {
  readonly heard: Heard[] = [];
  /** If set, registrations get no response. */
  isSilent = false;
  /** The id of a SyncStateSet member that never connects. */
  missing = 2;
  #epoch = 1;
  readonly #server = createRemotingServer({ release: 'new', log: silentLog, bindAddress: '127.0.0.1', port: 0 });

  static async start(): Promise<MockControlPlane> {
    const outside = new MockControlPlane();
    await outside.#server.start();
    return outside;
  }

  private constructor() {
    const { REGISTER_BROKER, UNREGISTER_BROKER, QUERY_DATA_VERSION, BROKER_HEARTBEAT } = RequestCode;
    this.#answer(REGISTER_BROKER, () => (this.isSilent ? undefined : { code: 0 }));
    this.#answer(UNREGISTER_BROKER, () => ({ code: 0 }));
    this.#answer(RequestCode.REGISTER_TOPIC_IN_NAMESRV, () => ({ code: 0 }));
    this.#answer(RequestCode.GET_ROUTEINFO_BY_TOPIC, ({ topic }) =>
      topic === 'Static'
        ? { code: 0, body: routeTo(secondControlPlane.address) }
        : { code: ResponseCode.TOPIC_NOT_EXIST },
    );
    this.#answer(RequestCode.GET_MIN_OFFSET, () => undefined);
    this.#answer(QUERY_DATA_VERSION, () => ({ code: 0, extFields: { changed: 'false' } }));
    this.#answer(BROKER_HEARTBEAT, () => undefined);
    const leader = () => ({ code: 0, extFields: { controllerLeaderAddress: this.address } });
    this.#answer(RequestCode.CONTROLLER_GET_METADATA_INFO, leader);
    this.#answer(RequestCode.CONTROLLER_GET_NEXT_BROKER_ID, () => ({ code: 0, extFields: { nextBrokerId: '1' } }));
    this.#answer(RequestCode.CONTROLLER_APPLY_BROKER_ID, () => ({ code: 0 }));
    this.#answer(RequestCode.CONTROLLER_REGISTER_BROKER, () => ({ code: 0, extFields: {}, body: this.#set() }));
    this.#answer(RequestCode.CONTROLLER_ELECT_MASTER, () => this.#group());
    this.#answer(RequestCode.CONTROLLER_GET_REPLICA_INFO, () => this.#group());
    this.#answer(RequestCode.CONTROLLER_ALTER_SYNC_STATE_SET, () => ({
      code: ResponseCode.CONTROLLER_FENCED_SYNC_STATE_SET_EPOCH,
    }));
  }

  get address(): string {
    return `127.0.0.1:${this.#server.port}`;
  }

  count(code: number): number {
    return this.heard.filter((request) => request.code === code).length;
  }

  last(code: number): ExtFields {
    return this.heard.findLast((request) => request.code === code)!.extFields;
  }

  replaceMissing(): void {
    this.missing++;
    this.#epoch++;
  }

  stop(): Promise<void> {
    return this.#server.stop();
  }

  #answer(code: number, answer: (extFields: ExtFields) => ResponseInit | undefined): void {
    this.#server.handle(code, (request) => {
      const extFields = request.extFields ?? {};
      this.heard.push({ code, extFields, bytes: request.body?.length ?? 0 });
      return answer(extFields);
    });
  }

  #set(): Buffer {
    return encodeSyncStateSet({ syncStateSet: [1, this.missing], syncStateSetEpoch: this.#epoch });
  }

  #group(): ResponseInit {
    const master = { masterBrokerId: '1', masterAddress: 'elsewhere:1', masterEpoch: '1' };
    return { code: 0, extFields: { ...master, syncStateSetEpoch: String(this.#epoch) }, body: this.#set() };
  }
}

/** A second mock server, with which no broker is configured initially. */
export const secondControlPlane = await MockControlPlane.start();

function routeTo(address: string): Buffer {
  const brokerDatas = [{ brokerName: 'broker-b', cluster: 'DefaultCluster', brokerAddrs: new Map([[0, address]]) }];
  const none = { queueDatas: [], filterServerTable: new Map(), orderTopicConf: null, topicQueueMappingByBroker: null };
  return encodeTopicRoute({ brokerDatas, ...none } as unknown as TopicRouteData, 'new');
}
