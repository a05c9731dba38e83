import type { SimulatedProcess } from '../../virtual-time.ts';
import { type MessageInit, buildSendRequest } from '../../../client/send-request.ts';
import { decodeProperties, PropertyName } from '../../../message/properties.ts';
import { decodeRecord } from '../../../message/record.ts';
import type { StoredMessage } from '../../../message/types.ts';
import { ResponseCode } from '../../../remoting/codes.ts';
import type { SimulatedEndpoint, SimulatedClient } from '../../network.ts';
import type { RemotingCommand } from '../../../remoting/types.ts';
import type { MessageStore } from '../../../store/types.ts';
import { brokerName } from '../names.ts';
import type { SimulatedReplica } from '../replica.ts';
import type { ReplicaSimulationContext } from '../world.ts';

/** A client workload that runs during a schedule and whose delivery guarantees are checked at the end. */
export interface SimulatedApplication {
  /** Stops sending new messages. */
  end(): void;
  /** Describes a violated safety guarantee, or returns null. */
  broken(log: MessageStore): string | null;
  /** Describes a delivery that is still outstanding, or returns null. */
  missing(log: MessageStore): string | null;
}

export const queueCount = 4;
const timeoutMs = 400;

/** An application's network endpoint, with helpers for reaching the current master. */
export class ApplicationClient {
  readonly client: SimulatedClient;
  readonly endpoint: SimulatedEndpoint;
  readonly world: ReplicaSimulationContext;
  readonly #replicas: readonly SimulatedReplica[];
  #ended = false;

  constructor(world: ReplicaSimulationContext, number: number, replicas: readonly SimulatedReplica[]) {
    const process: SimulatedProcess = { alive: true, frozenUntilMs: 0 };
    this.world = world;
    this.#replicas = replicas;
    this.endpoint = world.network.listen(`10.0.1.${number}:5000`, process);
    this.client = world.network.client(this.endpoint, false);
  }

  /** Runs `act` repeatedly at random intervals of up to `maxMs`, until `end` is called. */
  often(maxMs: number, act: () => Promise<void>): void {
    const { time, random } = this.world;
    time.after(random.int(maxMs), null, () => {
      if (this.#ended) return;
      // Failed requests are expected under faults and are ignored.
      act().catch(() => {});
      this.often(maxMs, act);
    });
  }

  end(): void {
    this.#ended = true;
  }

  /** The addresses of the replicas that believe they are master. */
  get masters(): string[] {
    return this.#replicas.filter(({ isMaster }) => isMaster).map(({ address }) => address);
  }

  get master(): string | null {
    const { masters } = this;
    return masters[this.world.random.int(masters.length)] ?? null;
  }

  /**
   * Sends a message to a master, without retrying, and returns the successful response. Returns null on any failure, in
   * which case the message may or may not have been stored.
   */
  async send(topic: string, key: string, message: Omit<MessageInit, 'body'> = {}): Promise<RemotingCommand | null> {
    const { random, time } = this.world;
    const { master } = this;
    if (master === null) return null;
    const queue = { topic, brokerName, queueId: random.int(queueCount) };
    const context = { release: 'new', producerGroup: topic, bornTimestamp: time.nowMs, uniqKey: () => key } as const;
    const request = buildSendRequest(queue, { ...message, keys: key, body: Buffer.from(key) }, context);
    const answer = await this.client.invoke(master, request, timeoutMs).catch(() => null);
    return answer?.code === ResponseCode.SUCCESS ? answer : null;
  }
}

/** Returns a topic's consumable messages, grouped by key. */
export function messagesByKey(log: MessageStore, topic: string): Map<string, StoredMessage[]> {
  const found = new Map<string, StoredMessage[]>();
  for (let queueId = 0; queueId < queueCount; queueId++) {
    for (let offset = 0; offset < log.maxOffsetInQueue(topic, queueId); offset++) {
      const message = decodeRecord(log.recordAt(topic, queueId, offset)!);
      const key = decodeProperties(message.properties).get(PropertyName.KEYS) ?? 'no key';
      found.set(key, [...(found.get(key) ?? []), message]);
    }
  }
  return found;
}
