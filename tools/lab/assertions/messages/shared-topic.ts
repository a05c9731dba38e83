import path from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { ScenarioError } from '../../../base/errors.ts';
import { assertHoldsThroughout, until } from '../../../base/waiting/until.ts';
import type { Violation } from '../../judge/history/ledger.ts';
import { conclusiveStreak } from '../../judge/invariants/sends.ts';
import { labClientOptions } from '../../cluster/client-options.ts';
import { plannedAddress } from '../../cluster/plan-servers.ts';
import { startBackgroundConsumer } from '../../traffic/background-consumer.ts';
import { startBackgroundProducer } from '../../traffic/background-producer.ts';
import { describeKeys, describeSends } from '../../traffic/descriptions.ts';
import { createLedger, type Ledger } from '../../traffic/ledger-files.ts';
import type { MessageSource } from '../../trial/message-source.ts';
import { trafficTopic, type Trial } from '../../trial/trial.ts';
import { checkTopicMessages } from './topic-check.ts';
import type { LossTolerance } from '../../judge/history/reading.ts';

const topic = 'SwitchlabSharedTopic';
/**
 * The pace of the producer. The window is large enough for all sends that wait for a silent group until they time out,
 * so that they do not delay sends to other groups.
 */
const pace = { rate: 20, window: 128 };

/** What the controllers and NameServers say about a group. A fault in another group must not change it. */
interface GroupRoles {
  readonly group: string;
  readonly masterEpoch?: number;
  readonly syncStateSetEpoch?: number;
  /** The master in each NameServer's route of the topic. */
  readonly masters: readonly (string | null)[];
}

/**
 * Runs traffic on a topic that every broker group of a cluster in controller mode serves. The trial's main traffic
 * reaches only the group under test.
 */
export class SharedTopic implements MessageSource, AsyncDisposable {
  hasUnchecked = false;
  readonly #trial: Trial;
  readonly #others: readonly string[];
  readonly #clients = new AsyncDisposableStack();
  #started: { readonly ledger: Ledger; readonly roles: readonly GroupRoles[] } | null = null;

  constructor(trial: Trial) {
    this.#trial = trial;
    this.#others = trial.cluster.groups.filter((group) => group !== trial.group);
  }

  async start(): Promise<void> {
    const { cluster, options, isElected } = this.#trial;
    if (this.#others.length === 0 || !isElected)
      throw new ScenarioError(
        'This step needs several groups in controller mode: use "two groups under an embedded controller".',
      );
    const groups = [this.#trial.group, ...this.#others];
    for (const group of groups) await this.#createTopic(group);
    const ledger = this.#clients.use(createLedger(path.join(options.evidenceFolder, 'shared-topic')));
    const client = labClientOptions(cluster, cluster.addresses('namesrv'), 'new');
    const common = { client, ledger, topic, name: 'shared', pollNameServerInterval: 250 };
    this.#clients.use(await startBackgroundConsumer({ ...common, brokerId: 0, commitInterval: 500 }));
    this.#clients.use(
      await startBackgroundProducer({ ...common, ...pace, seed: options.seed, run: String(options.seed) }),
    );
    await Promise.all(groups.map((group) => this.#awaitFlow(ledger, group)));
    this.#started = { ledger, roles: await this.#roles() };
    this.hasUnchecked = true;
  }

  /**
   * Asserts that the other groups have the roles and routes that they had at the start, and still store and deliver
   * messages.
   */
  async assertOthersUnaffected(): Promise<void> {
    if (this.#started === null)
      throw new ScenarioError('This step needs an earlier one: add "And traffic on a topic that every group serves".');
    const { ledger, roles } = this.#started;
    await assertHoldsThroughout(
      'the other groups keep their masters and routes',
      () => this.#roles(),
      (now) => isDeepStrictEqual(now, roles),
      { ...this.#trial.within('quiet'), needsHeartbeats: true, id: 'other-groups-unaffected' },
      (now) => `${this.#describe(now)}. Before, ${this.#describe(roles)}`,
    );
    await Promise.all(this.#others.map((group) => this.#awaitFlow(ledger, group)));
  }

  async checkRemaining(isHealthy: boolean, tolerance?: LossTolerance): Promise<readonly Violation[]> {
    this.hasUnchecked = false;
    await this.#clients[Symbol.asyncDispose]();
    return await checkTopicMessages(this.#trial, topic, this.#started!.ledger.attempts, isHealthy, {
      hasLabContents: true,
      tolerance,
    });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#clients[Symbol.asyncDispose]();
  }

  async #createTopic(group: string): Promise<void> {
    const { cluster, operator } = this.#trial;
    await until(
      `${group} is online`,
      () => cluster.stateOf(group),
      ({ missing }) => missing.length === 0,
      this.#trial.within('online'),
      ({ missing }) => missing.join(', '),
    );
    const { address } = await cluster.observer.master(group);
    await operator.createTopic(address, { ...trafficTopic, topicName: topic });
  }

  /** Waits until a group has acknowledged new messages, and has delivered all that it ever acknowledged. */
  async #awaitFlow(ledger: Ledger, group: string): Promise<void> {
    const sinceMs = Date.now();
    const deadline = this.#trial.within('switch');
    const sends = () => ledger.attempts.filter(({ brokerName }) => brokerName === group);
    const acknowledged = await until(
      `${group} acknowledges messages`,
      () => sends().filter(({ outcome }) => outcome === 'SEND_OK'),
      (rows) => rows.filter(({ sentMs }) => sentMs >= sinceMs).length >= conclusiveStreak,
      deadline,
      () => describeSends(sends().filter(({ sentMs }) => sentMs >= sinceMs)),
    );
    await until(
      `${group} delivers every message that it acknowledged`,
      () => acknowledged.map(({ key }) => key).filter((key) => ledger.tally.undelivered.has(key)),
      (keys) => keys.length === 0,
      deadline,
      describeKeys('the consumer did not get'),
    );
  }

  async #roles(): Promise<GroupRoles[]> {
    const { observer } = this.#trial.cluster;
    const rolesOf = async (group: string) => {
      const [record, routes] = await Promise.all([observer.record(group), observer.routes(topic, group)]);
      const { masterEpoch, syncStateSetEpoch } = record ?? {};
      return { group, masterEpoch, syncStateSetEpoch, masters: routes.map(({ master }) => master) };
    };
    return await Promise.all(this.#others.map(rolesOf));
  }

  #describe(all: readonly GroupRoles[]): string {
    const { servers } = this.#trial.cluster.plan;
    const nameAt = (address: string | null) =>
      servers.find((server) => plannedAddress(server) === address)?.name ?? address ?? 'no master';
    const textOf = ({ group, masterEpoch, syncStateSetEpoch, masters }: GroupRoles) =>
      `${group} had master epoch ${masterEpoch}, SyncStateSet epoch ${syncStateSetEpoch} and ${masters.map(nameAt).join(', ')} in the routes`;
    return all.map(textOf).join('; ');
  }
}
