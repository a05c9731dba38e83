import { z } from 'zod';
import { compileSqlFilter, FilterError } from '../../../../../reference-impl/filter/sql-filter.ts';
import { parseFields } from '../../../../../reference-impl/remoting/bodies/fields.ts';
import { isApplicationTopic, type Subscription, type TappedSend } from '../../../judge/program/traffic.ts';

const text = z.string().nullish();
const subscriptionData = z.object({ topic: z.string(), subString: text, expressionType: text });
const consumerData = z.object({
  groupName: z.string(),
  consumeType: z.unknown().optional(),
  messageModel: z.coerce.string(),
  subscriptionDataSet: z.array(subscriptionData).nullish(),
});
const heartbeatData = z.object({ clientID: z.string(), consumerDataSet: z.array(consumerData).nullish() });

type Filter = (tags: string | undefined, properties: string) => boolean;

interface Entry extends Pick<Subscription, 'group' | 'topic' | 'sinceMs'> {
  /**
   * The group's filters, keyed by expression. If a group has used several, it is certain to get only the messages that
   * pass all of them.
   */
  readonly filters: Map<string, Filter>;
  readonly broadcastTo: Set<string>;
  tags?: readonly string[] | null;
}

/** What a program's consumers have subscribed to, according to their heartbeats and reads. */
export class Subscriptions {
  readonly orderlyGroups = new Set<string>();
  readonly #pushGroups = new Set<string>();
  readonly #entries = new Map<string, Entry>();

  heartbeat(body: Buffer | null): void {
    const { clientID, consumerDataSet } = heartbeatData.parse(parseFields(body, 'HeartbeatData'));
    for (const { groupName, consumeType, messageModel, subscriptionDataSet } of consumerDataSet ?? []) {
      if (consumeType === 'CONSUME_PASSIVELY') this.#pushGroups.add(groupName);
      for (const data of subscriptionDataSet ?? [])
        this.add(groupName, data, /^(?:broadcasting|0)$/i.test(messageModel) ? clientID : undefined);
    }
  }

  add(
    group: string,
    { topic, subString, expressionType }: z.output<typeof subscriptionData>,
    broadcastTo?: string,
  ): void {
    if (!isApplicationTopic(topic)) return;
    const name = `${group} ${topic}`;
    const entry: Entry = this.#entries.get(name) ?? {
      group,
      topic,
      sinceMs: Date.now(),
      filters: new Map(),
      broadcastTo: new Set(),
    };
    this.#entries.set(name, entry);
    if (broadcastTo !== undefined) entry.broadcastTo.add(broadcastTo);
    if (!subString || subString.trim() === '*' || entry.filters.has(subString)) return;
    const tags = expressionType === 'SQL92' ? null : subString.split('||').map((tag) => tag.trim());
    entry.filters.set(
      subString,
      tags === null ? sqlFilter(subString) : (tag) => tag !== undefined && tags.includes(tag),
    );
    entry.tags ??= tags;
  }

  /**
   * Returns the tags that the subscriptions to a topic select. The list has an `undefined` entry for each subscription
   * without tags.
   */
  tagsOf(topic: string): (string | undefined)[] {
    return [...this.#entries.values()]
      .filter((entry) => entry.topic === topic)
      .flatMap<string | undefined>(({ tags }) => tags ?? [undefined]);
  }

  list(sends: readonly TappedSend[], properties: ReadonlyMap<string, string>): Subscription[] {
    return Array.from(this.#entries.values(), ({ group, topic, sinceMs, filters, broadcastTo }) => {
      const isRejected = (send: TappedSend) =>
        send.topic === topic && [...filters.values()].some((accepts) => !accepts(send.tags, properties.get(send.key)!));
      return {
        group,
        topic,
        sinceMs,
        receivers: Math.max(1, broadcastTo.size),
        isOrderly: this.orderlyGroups.has(group),
        isClusteredPush: this.#pushGroups.has(group) && broadcastTo.size === 0,
        filtered: new Set(sends.filter(isRejected).map(({ key }) => key)),
      };
    });
  }
}

function sqlFilter(expression: string): Filter {
  const filter = compileSqlFilter(expression, 'new');
  return (_tags, properties) => {
    try {
      return filter.evaluate(properties) === true;
    } catch (thrown) {
      if (thrown instanceof FilterError) return false;
      throw thrown;
    }
  };
}
