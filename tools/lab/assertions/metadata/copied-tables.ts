import type { SubscriptionGroup } from '../../../../reference-impl/client/subscription-group.ts';
import { plannedAddress, type PlannedServer } from '../../cluster/plan-servers.ts';
import type { Trial } from '../../trial/trial.ts';
import { ConditionFailure } from '../../../base/errors.ts';
import { listText } from '../../../base/text/list.ts';
import { until } from '../../../base/waiting/until.ts';
import { brokerAccountKey, whyCopyIsRefused, explainRefusedCopy } from './copy-permission.ts';
import { tableCopyDeadline } from '../replication/replica-logs.ts';

/**
 * The number of topics and of consumer groups to create. It is large enough for a poll to catch a table that is being
 * cleared and refilled.
 */
const count = 40;
const copiesWatched = 3;
const topics = Array.from({ length: count }, (_, i) => `Copied-${i}`);
const groups = Array.from({ length: count }, (_, i) => `GID_copied_${i}`);

/** Apache RocketMQ's defaults for a consumer group. */
export const subscriptionGroupDefaults: Omit<SubscriptionGroup, 'groupName'> = {
  consumeEnable: true,
  consumeFromMinEnable: true,
  consumeBroadcastEnable: true,
  retryQueueNums: 1,
  retryMaxTimes: 16,
  brokerId: 0,
  whichBrokerWhenConsumeSlowly: 1,
  notifyConsumerIdsChangedEnable: true,
};

/** Creates topics and consumer groups on a trial's master, and checks that replicas copy and keep them. */
export class MetadataCopyCheck {
  readonly #trial: Trial;
  readonly #missed: string[] = [];

  constructor(trial: Trial) {
    this.#trial = trial;
  }

  async create(attributes?: string): Promise<void> {
    const master = plannedAddress(await this.#trial.master());
    const { operator } = this.#trial;
    for (const topicName of topics)
      await operator.createTopic(master, { topicName, readQueueNums: 1, writeQueueNums: 1, perm: 6, attributes });
    for (const groupName of groups)
      await operator.createSubscriptionGroup(master, { ...subscriptionGroupDefaults, groupName });
    this.#trial.observe('made', count, `${count} topics (${attributes ?? 'no attributes'}) and ${count} groups`);
  }

  /**
   * Waits until these replicas have all the created topics and consumer groups. A master copies from no other replica,
   * so it is checked without waiting.
   */
  async assertOn(servers: readonly PlannedServer[]): Promise<void> {
    const poll = async () => (await Promise.all(servers.map((server) => this.#missingFrom(server)))).flat();
    const none = (missing: readonly string[]) => missing.length === 0;
    const isMaster = servers.length === 1 && servers[0] === (await this.#trial.master());
    try {
      if (!isMaster)
        await until(
          'every replica has the new topics and consumer groups',
          poll,
          none,
          { ...tableCopyDeadline(this.#trial), id: 'tables-copied' },
          listText,
        );
      const missing = await poll();
      if (missing.length > 0)
        throw new ConditionFailure(
          `${missing.length} of ${2 * count} topics and consumer groups are missing: ${missing.join(', ')}.`,
          { id: 'tables-complete', isLate: true },
        );
    } catch (thrown) {
      throw await explainRefusedCopy(this.#trial, thrown);
    }
  }

  /**
   * Makes the slaves copy the tables several times by adding topics, and records any entry that a replica lacks
   * meanwhile.
   */
  async growWhileWatched(): Promise<void> {
    const master = plannedAddress(await this.#trial.master());
    const { operator } = this.#trial;
    let polls = 0;
    for (let copy = 1; copy <= copiesWatched; copy++) {
      const topicName = `Passing-${copy}`;
      await operator.createTopic(master, { topicName, readQueueNums: 1, writeQueueNums: 1, perm: 6 });
      const poll = async () => {
        polls++;
        const seen = await Promise.all(this.#trial.running.map((server) => this.#poll(server)));
        this.#missed.push(...seen.flatMap(({ missing }) => missing));
        return seen.filter(({ topics }) => !topics.has(topicName)).length;
      };
      const deadline = { ...tableCopyDeadline(this.#trial), pollMs: 5 };
      await until(
        `every replica has ${topicName}`,
        poll,
        (lacking) => lacking === 0,
        deadline,
        (lacking) => `${lacking} of them lacked it`,
      );
    }
    this.#trial.observe('copies', copiesWatched, `every slave copied ${copiesWatched} times in ${polls} polls`);
  }

  assertNeverMissing(): void {
    if (this.#missed.length === 0) return;
    throw new ConditionFailure(
      `Replicas dropped topics or consumer groups ${this.#missed.length} times: ${this.#missed.slice(0, 5).join(', ')} …`,
      { id: 'tables-kept' },
    );
  }

  async assertStillOn(servers: readonly PlannedServer[]): Promise<void> {
    for (const server of servers) this.#missed.push(...(await this.#missingFrom(server)));
    this.assertNeverMissing();
  }

  /**
   * Asserts that a replica has none of the created topics and consumer groups, or all if they are recorded in the commit
   * log. The lab must also diagnose the missing broker account.
   */
  async assertMissingWithoutAccount(replica: PlannedServer, areInLog: boolean): Promise<void> {
    const missing = await this.#missingFrom(replica);
    const refused = await whyCopyIsRefused(this.#trial);
    const text = `${replica.name} lacks ${missing.length} of ${2 * count} topics and consumer groups; ${refused ?? 'nothing keeps slaves from copying them'}`;
    this.#trial.observe('missing', missing.length, text);
    if (missing.length !== (areInLog ? 0 : 2 * count) || !refused?.includes(`${brokerAccountKey} is missing`))
      throw new ConditionFailure(
        `${replica.name} should have ${areInLog ? 'all' : 'none'} of them without ${brokerAccountKey}, but ${text}.`,
      );
    this.#trial.isCopyRefused = true;
    this.#trial.leavesOut('the consumer offsets of a new master, because the slaves have no account to copy them');
  }

  async #missingFrom(server: PlannedServer): Promise<readonly string[]> {
    return (await this.#poll(server)).missing;
  }

  async #poll(server: PlannedServer): Promise<{ readonly missing: readonly string[]; readonly topics: Set<string> }> {
    const { operator } = this.#trial;
    const hasTopics = await operator.topicConfigs(plannedAddress(server));
    const hasGroups = await operator.subscriptionGroups(plannedAddress(server));
    const missing = [
      ...topics.filter((name) => hasTopics[name] === undefined),
      ...groups.filter((name) => hasGroups[name] === undefined),
    ];
    return {
      missing: missing.map((name) => `${server.name} lacks ${name}`),
      topics: new Set(Object.keys(hasTopics)),
    };
  }
}
