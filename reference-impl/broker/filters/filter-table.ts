// config/consumerFilter.json: {"filterDataByTopic":{"<topic>":{"groupFilterData":{"<group>":{…}},"topic":"<topic>"}}}
import type { Clock, Timer } from '../../base/clock.ts';
import { errorText, SwitchlabError } from '../../base/errors.ts';
import type { Log } from '../../base/log.ts';
import type { Release } from '../../base/release.ts';
import type { BrokerConfig } from '../../config/broker.ts';
import { fieldsOf, numberField, textField } from '../../remoting/bodies/fields.ts';
import type { MessageFilter } from '../../store/types.ts';
import { SQL92_EXPRESSION_TYPE, type SubscriptionData } from '../clients/subscription.ts';
import type { ConfigFile } from '../../base/config-file.ts';
import type { ConfigFolder } from '../config-files/config-folder.ts';
import { writePrettyJson } from '../config-files/pretty.ts';
import { type BloomFilter, createBloomFilter } from './bloom.ts';
import { subscriptionFilter } from './subscription-filter.ts';

/** One group's SQL92 subscription to one topic. */
export interface RegisteredFilter {
  readonly topic: string;
  readonly consumerGroup: string;
  readonly expression: string;
  readonly expressionType: string;
  readonly filter: MessageFilter | null;
  /** The subscription's subVersion. */
  clientVersion: number;
  readonly bornTime: number;
  /** When the group's last consumer with this filter left, or 0 while one is online. */
  deadTime: number;
}

export interface FilterTableDependencies {
  readonly release: Release;
  readonly log: Log;
  readonly clock: Clock;
  readonly folder: ConfigFolder;
  readonly config: () => Readonly<BrokerConfig>;
}

const persistMs = 10_000;
/** When the file is loaded, its groups are assumed to have gone offline this long ago. */
const leftBeforeLoadMs = 30_000;

/**
 * The SQL92 filters that consumers have registered in heartbeats. A pull request identifies its filter only by the
 * subscription's version.
 */
export class FilterTable {
  readonly #parts: FilterTableDependencies;
  readonly #bloom: BloomFilter;
  readonly #file: ConfigFile;
  readonly #topics = new Map<string, Map<string, RegisteredFilter>>();
  #timer: Timer | undefined;

  /** Loads the filters from `consumerFilter.json`. Throws STORE_CORRUPT. */
  constructor(parts: FilterTableDependencies) {
    this.#parts = parts;
    const { maxErrorRateOfBloomFilter, expectConsumerNumUseFilter } = parts.config();
    this.#bloom = createBloomFilter(maxErrorRateOfBloomFilter, expectConsumerNumUseFilter);
    this.#file = parts.folder.file('consumerFilter.json');
    this.#load();
  }

  start(): void {
    this.#timer = this.#parts.clock.every(persistMs, () => this.persist());
  }

  stop(): void {
    this.#timer?.cancel();
  }

  get(topic: string, group: string): RegisteredFilter | undefined {
    return this.#topics.get(topic)?.get(group);
  }

  /** A filter's entry as JSON text, or the string `null` if there is none. */
  textOf(topic: string, group: string): string {
    const registered = this.get(topic, group);
    return registered === undefined ? 'null' : writePrettyJson(this.#fields(registered));
  }

  /**
   * Registers the SQL92 subscriptions of a heartbeat. A subscription that does not compile is skipped, so its pulls are
   * refused.
   */
  register(group: string, subscriptions: readonly SubscriptionData[]): void {
    const subscribed = new Set<string>();
    for (const subscription of subscriptions) {
      subscribed.add(subscription.topic);
      if (subscription.expressionType === SQL92_EXPRESSION_TYPE && subscription.subString !== '')
        this.#register(group, subscription);
    }
    this.#leave(group, (topic) => !subscribed.has(topic));
  }

  groupLeft(group: string): void {
    this.#leave(group, () => true);
  }

  persist(): void {
    this.#forgetDead();
    const byTopic = Array.from(this.#topics, ([topic, groups]) => {
      const entries = Array.from(groups, ([group, registered]) => [group, this.#fields(registered)] as const);
      return [topic, { groupFilterData: Object.fromEntries(entries), topic }] as const;
    });
    this.#file.save(writePrettyJson({ filterDataByTopic: Object.fromEntries(byTopic) }));
  }

  #register(group: string, subscription: SubscriptionData): void {
    const { topic, subString: expression, expressionType, subVersion } = subscription;
    const known = this.get(topic, group);
    if (known !== undefined && subVersion < known.clientVersion) return;
    const isSame = known?.expression === expression && known.expressionType === expressionType;
    if (known !== undefined && (isSame || subVersion === known.clientVersion)) {
      known.clientVersion = subVersion;
      known.deadTime = 0;
      return;
    }
    const bornTime = this.#parts.clock.nowMs();
    const registered = { topic, consumerGroup: group, expression, expressionType, clientVersion: subVersion };
    this.#topics.get(topic)?.delete(group);
    this.#add({ ...registered, bornTime, deadTime: 0 });
  }

  #add(registered: Omit<RegisteredFilter, 'filter'>): void {
    const { topic, consumerGroup, expression: subString, expressionType } = registered;
    const { release, log } = this.#parts;
    const place = { topic, group: consumerGroup, expression: subString };
    try {
      let hasWarned = false;
      const failed = (reason: unknown) => {
        if (!hasWarned)
          log.warn({ ...place, reason: errorText(reason) }, 'messages that do not fit the filter are left out');
        hasWarned = true;
      };
      const filter = subscriptionFilter({ expressionType, subString, codeSet: [] }, release, failed);
      const groups = this.#topics.get(topic) ?? new Map<string, RegisteredFilter>();
      this.#topics.set(topic, groups.set(consumerGroup, { ...registered, filter }));
    } catch (thrown) {
      if (!(thrown instanceof SwitchlabError)) throw thrown;
      log.warn({ ...place, reason: thrown.message }, 'filter does not compile');
    }
  }

  #leave(group: string, hasLeft: (topic: string) => boolean): void {
    for (const [topic, groups] of this.#topics) {
      const known = groups.get(group);
      if (known?.deadTime === 0 && hasLeft(topic)) known.deadTime = this.#parts.clock.nowMs();
    }
  }

  #forgetDead(): void {
    const { clock, config } = this.#parts;
    const deadSince = clock.nowMs() - config().filterDataCleanTimeSpan;
    for (const [topic, groups] of this.#topics) {
      for (const [group, { deadTime }] of groups) if (deadTime > 0 && deadTime <= deadSince) groups.delete(group);
      if (groups.size === 0) this.#topics.delete(topic);
    }
  }

  #fields({ filter: _filter, ...registered }: RegisteredFilter) {
    const { topic, consumerGroup, expression, expressionType, bornTime, clientVersion, deadTime } = registered;
    const bitPos = this.#bloom.positions(`${consumerGroup}#${topic}`);
    const bloomFilterData = { bitNum: this.#bloom.bitNum, bitPos };
    const times = { bornTime, clientVersion, consumerGroup, dead: deadTime >= bornTime, deadTime };
    return { bloomFilterData, ...times, expression, expressionType, topic };
  }

  /**
   * Loads the stored filters. Like Apache RocketMQ, it ignores the whole file if the file was written with different
   * Bloom filter settings.
   */
  #load(): void {
    const stored = this.#file.load();
    if (stored === null) return;
    const entries = Object.values(fieldsOf(stored.filterDataByTopic ?? {}, 'filterDataByTopic'))
      .flatMap((topic) =>
        Object.values(fieldsOf(fieldsOf(topic, 'filterDataByTopic').groupFilterData ?? {}, 'groupFilterData')),
      )
      .map((entry) => fieldsOf(entry, 'groupFilterData'));
    const count = this.#bloom.positions('').length;
    const fits = entries.every(({ bloomFilterData }) => {
      const { bitNum, bitPos } = fieldsOf(bloomFilterData ?? {}, 'bloomFilterData');
      return bitNum === this.#bloom.bitNum && Array.isArray(bitPos) && bitPos.length === count;
    });
    if (!fits) {
      const reason = 'written with other settings of the bit maps';
      this.#parts.log.warn({ path: this.#file.path, reason }, 'filters are left out');
      return;
    }
    const leftMs = this.#parts.clock.nowMs() - leftBeforeLoadMs;
    for (const entry of entries) {
      const bornTime = numberField(entry, 'bornTime', 0);
      this.#add({
        topic: textField(entry, 'topic') ?? '',
        consumerGroup: textField(entry, 'consumerGroup') ?? '',
        expression: textField(entry, 'expression') ?? '',
        expressionType: textField(entry, 'expressionType') ?? '',
        clientVersion: Number(entry.clientVersion ?? 0),
        bornTime,
        deadTime: numberField(entry, 'deadTime', 0) || Math.max(bornTime, leftMs),
      });
    }
  }
}
