import type { Clock, Timer } from '../../base/clock.ts';
import { LatencyHistogram } from './latencies.ts';
import { MessageRates, type MessageTotals } from './rates.ts';
import { StatsItem, type StatsWindow, statsWindows } from './stats-item.ts';

/** The statistics that VIEW_BROKER_STATS_DATA offers. Each has one counter per key. */
export const statsNames = [
  'TOPIC_PUT_NUMS',
  'TOPIC_PUT_SIZE',
  'GROUP_GET_NUMS',
  'GROUP_GET_SIZE',
  'SNDBCK_PUT_NUMS',
  'BROKER_PUT_NUMS',
  'BROKER_GET_NUMS',
  'BROKER_PUT_NUMS_WITHOUT_SYSTEM_TOPIC',
  'BROKER_GET_NUMS_WITHOUT_SYSTEM_TOPIC',
] as const;
export type StatsName = (typeof statsNames)[number];

/** Cumulative message counts: now, and at the start of yesterday and of today. */
export interface DayTotals {
  now: number;
  yesterdayMorning: number;
  todayMorning: number;
}

/** Receives the same events as `BrokerStats`, for the metrics exporter. */
export interface StatsListener {
  put(topic: string, count: number, bytes: number): void;
  got(topic: string, group: string, count: number, bytes: number): void;
  missed(): void;
}

type StatsItems = Readonly<Record<StatsName, Map<string, StatsItem>>>;

const sampleMs = 1000;
const dayCheckMs = 10_000;
const latencyWindowMs = 60_000;

/** A broker's counters. An update costs a map lookup and an addition; rates are sampled by timers. */
export class BrokerStats {
  readonly rates = new MessageRates();
  readonly putLatencies = new LatencyHistogram();
  readonly getLatencies = new LatencyHistogram();
  readonly putDays: DayTotals = { now: 0, yesterdayMorning: 0, todayMorning: 0 };
  readonly getDays: DayTotals = { now: 0, yesterdayMorning: 0, todayMorning: 0 };
  putTimes = 0;
  putBytes = 0;
  putFailures = 0;
  readonly #cluster: string;
  readonly #clock: Clock;
  readonly #nameOf: (name: string) => string;
  readonly #isUserTopic: ((topic: string) => boolean) | null;
  readonly #listener: StatsListener | null;
  readonly #items: StatsItems;
  #totals = { put: 0, getFound: 0, getMiss: 0, getTransferred: 0 };
  #timers: Timer[] = [];
  #today: number;

  /**
   * Creates the counters.
   * @param cluster the key of the broker-wide counters
   * @param isUserTopic whether a topic counts in `…_WITHOUT_SYSTEM_TOPIC` and the daily totals. Null in release 4.9,
   * where all topics count in the daily totals.
   * @param nameOf maps a topic or group to its statistics key
   */
  constructor(
    cluster: string,
    clock: Clock,
    isUserTopic: ((topic: string) => boolean) | null,
    nameOf: (name: string) => string,
    listener: StatsListener | null = null,
  ) {
    this.#listener = listener;
    this.#nameOf = nameOf;
    this.#cluster = cluster;
    this.#clock = clock;
    this.#isUserTopic = isUserTopic;
    this.#items = Object.fromEntries(statsNames.map((name) => [name, new Map()])) as StatsItems;
    this.#today = dayOf(clock.nowMs());
  }

  get totals(): MessageTotals {
    return this.#totals;
  }

  start(): void {
    this.#timers = [
      this.#clock.every(sampleMs, () => this.rates.sample(this.#clock.nowMs(), { ...this.#totals })),
      ...(Object.keys(statsWindows) as StatsWindow[]).map((name) =>
        this.#clock.every(statsWindows[name].everyMs, () => this.#sampleItems(name)),
      ),
      this.#clock.every(dayCheckMs, () => this.#turnDay()),
      this.#clock.every(latencyWindowMs, () => {
        this.putLatencies.rotate();
        this.getLatencies.rotate();
      }),
    ];
  }

  stop(): void {
    for (const timer of this.#timers) timer.cancel();
  }

  put(topic: string, count: number, bytes: number): void {
    this.#listener?.put(topic, count, bytes);
    this.delivered(topic, count, bytes);
  }

  /** Counts delayed messages that the broker itself has delivered. It is like `put`, but does not call the listener. */
  delivered(topic: string, count: number, bytes: number): void {
    this.#totals.put += count;
    this.putTimes += count;
    this.putBytes += bytes;
    this.#add('TOPIC_PUT_NUMS', topic, count);
    this.#add('TOPIC_PUT_SIZE', topic, bytes);
    this.#add('BROKER_PUT_NUMS', this.#cluster, count);
    this.#addOfUsers('BROKER_PUT_NUMS_WITHOUT_SYSTEM_TOPIC', this.putDays, topic, count);
  }

  putFailed(): void {
    this.putFailures += 1;
  }

  got(topic: string, group: string, count: number, bytes: number): void {
    this.#listener?.got(topic, group, count, bytes);
    this.#totals.getFound += 1;
    this.#totals.getTransferred += count;
    const key = this.#keyOf(topic, group);
    this.#add('GROUP_GET_NUMS', key, count);
    this.#add('GROUP_GET_SIZE', key, bytes);
    this.#add('BROKER_GET_NUMS', this.#cluster, count);
    this.#addOfUsers('BROKER_GET_NUMS_WITHOUT_SYSTEM_TOPIC', this.getDays, topic, count);
  }

  missed(): void {
    this.#listener?.missed();
    this.#totals.getMiss += 1;
  }

  sentBack(topic: string, group: string): void {
    this.#add('SNDBCK_PUT_NUMS', this.#keyOf(topic, group), 1);
  }

  item(name: string, key: string): StatsItem | undefined {
    return name in this.#items ? this.#items[name as StatsName].get(key) : undefined;
  }

  /** The messages per second that `group` pulled from `topic` in the last minute. */
  consumeTps(topic: string, group: string): number {
    return this.item('GROUP_GET_NUMS', this.#keyOf(topic, group))?.snapshot('statsMinute').tps ?? 0;
  }

  /** The topic and group pairs that have pulled messages. */
  readers(): (readonly [topic: string, group: string])[] {
    return Array.from(this.#items.GROUP_GET_NUMS.keys(), (key) => {
      const at = key.indexOf('@');
      return [key.slice(0, at), key.slice(at + 1)] as const;
    });
  }

  /** Deletes the counters of a deleted topic or group. */
  forget(matches: (key: string) => boolean): void {
    for (const items of Object.values(this.#items)) {
      for (const key of items.keys()) if (matches(key)) items.delete(key);
    }
  }

  #addOfUsers(name: StatsName, days: DayTotals, topic: string, count: number): void {
    const isUserTopic = this.#isUserTopic?.(topic) ?? null;
    if (isUserTopic === false) return;
    days.now += count;
    if (isUserTopic) this.#add(name, this.#cluster, count);
  }

  #keyOf(topic: string, group: string): string {
    return `${this.#nameOf(topic)}@${this.#nameOf(group)}`;
  }

  #add(name: StatsName, key: string, amount: number): void {
    let item = this.#items[name].get(key);
    if (item === undefined) {
      item = new StatsItem();
      this.#items[name].set(key, item);
    }
    item.add(amount);
  }

  #sampleItems(name: StatsWindow): void {
    const nowMs = this.#clock.nowMs();
    for (const items of Object.values(this.#items)) for (const item of items.values()) item.sample(name, nowMs);
  }

  #turnDay(): void {
    const nowMs = this.#clock.nowMs();
    if (dayOf(nowMs) === this.#today) return;
    this.#today = dayOf(nowMs);
    for (const days of [this.putDays, this.getDays]) {
      days.yesterdayMorning = days.todayMorning;
      days.todayMorning = days.now;
    }
  }
}

function dayOf(nowMs: number): number {
  return new Date(nowMs).setHours(0, 0, 0, 0);
}
