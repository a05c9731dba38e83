import { setTimeout as delay } from 'node:timers/promises';
import { RequestCode } from '../../../../reference-impl/remoting/codes.ts';
import type { RemotingCommand } from '../../../../reference-impl/remoting/types.ts';
import { ignoreUnlessLabBug } from '../../../base/errors.ts';
import { plannedAddress } from '../../cluster/plan-servers.ts';
import { reservePort } from '../../machine/ports.ts';
import { type AddressMap, responseFlagBit } from '../../network/address-rewrite.ts';
import { openRelay } from '../../network/relay.ts';
import type { Trial } from '../../trial/trial.ts';
import { stockTopic } from '../stock-topic.ts';
import { pollUntilDeadline } from './polls.ts';
import { deadLetterPrefix, isApplicationTopic, retryPrefix } from '../../judge/program/traffic.ts';

/**
 * The longest time for which a route request is delayed. A stock client allows 3 s in total for its connection and its
 * first route, and a timeout stops a Spring service. If the client is told that there is no route, it just asks again
 * later.
 */
const holdMs = 1_000;

/**
 * Creates each topic when a program first asks for its route, and delays that request until the route exists. The
 * program then finds its topics as it does in production, without waiting for its next route refresh.
 */
export class ProgramTopics {
  /** Whether any client has sent a request to a NameServer. */
  hasClient = false;
  readonly #trial: Trial;
  readonly #creations = new Map<string, Promise<unknown>>();
  readonly #created = new Set<string>();

  constructor(trial: Trial) {
    this.#trial = trial;
  }

  /**
   * Opens a relay for each NameServer. Returns a map from each NameServer's announced address to its relay's address.
   * @param detours the addresses that replace the brokers' addresses in routes
   */
  async open(detours: AddressMap, resources: AsyncDisposableStack): Promise<AddressMap> {
    const relays: Record<string, string> = {};
    for (const { ports } of this.#trial.cluster.plan.servers.filter(({ role }) => role === 'namesrv')) {
      const listen = `127.0.0.1:${await reservePort()}`;
      const hold = (frame: RemotingCommand) => this.#prepare(frame);
      resources.use(await openRelay({ listen, upstream: ports[0].listens, dialler: detours, server: {}, hold }));
      relays[ports[0].announced] = listen;
    }
    return relays;
  }

  /**
   * The retry topics that the program has asked for. They reveal a push consumer early: it asks for its retry topic at
   * once, but its first heartbeat can take 30 s.
   */
  get retryTopics(): string[] {
    return [...this.#created].filter((topic) => topic.startsWith(retryPrefix));
  }

  /** Whether every replica that may become master has the topics. Slaves copy them only every 10 s. */
  async areReplicated(): Promise<boolean> {
    const { operator, mode, replicas } = this.#trial;
    const successors = mode === 'fixed' ? [] : replicas;
    const tables = await Promise.all(
      successors.map((successor) => operator.topicConfigs(plannedAddress(successor)).catch(ignoreUnlessLabBug)),
    );
    return tables.every((table) => [...this.#created].every((topic) => table?.[topic] !== undefined));
  }

  #prepare({ code, flag, extFields }: RemotingCommand): Promise<unknown> | undefined {
    this.hasClient = true;
    const topic = extFields?.topic ?? '';
    if (code !== RequestCode.GET_ROUTEINFO_BY_TOPIC || (flag & responseFlagBit) !== 0) return undefined;
    if (!isApplicationTopic(topic) && !topic.startsWith(retryPrefix)) return undefined;
    if (!this.#creations.has(topic)) {
      // If the creation fails, as it does while there is no master, the client gets the NameServer's own response, and
      // its next request starts another attempt.
      const creation = this.#create(topic).catch(() => this.#creations.delete(topic));
      this.#creations.set(topic, Promise.race([creation, delay(holdMs, null, { ref: false })]));
    }
    return this.#creations.get(topic);
  }

  async #create(topic: string): Promise<void> {
    const trial = this.#trial;
    const { address } = await trial.cluster.observer.master(trial.group);
    if (!Object.hasOwn(await trial.operator.topicConfigs(address), topic))
      await createProgramTopic(trial, address, topic);
    this.#created.add(topic);
    await pollUntilDeadline(async () => (await trial.routes(topic)).every(({ master }) => master !== null), holdMs, 20);
  }
}

export async function createProgramTopic({ operator }: Trial, address: string, topicName: string): Promise<void> {
  const isOfGroup = topicName.startsWith(retryPrefix) || topicName.startsWith(deadLetterPrefix);
  await operator.createTopic(address, {
    ...stockTopic,
    topicName,
    ...(isOfGroup && { readQueueNums: 1, writeQueueNums: 1 }),
  });
}
