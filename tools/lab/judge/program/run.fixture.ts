import { ProgramHistory, type ReportedEvent } from './program-history.ts';
import type { StoredCopy, QueueProgress, Subscription, TappedDelivery, TappedSend, ProgramTraffic } from './traffic.ts';
import { determineProgramFates } from './fates.ts';

export const send = (key: string, more: Partial<TappedSend> = {}): TappedSend => ({
  key,
  names: [key],
  topic: 'T',
  broker: 'broker-a-0',
  sentMs: 200,
  answeredMs: (more.sentMs ?? 200) + 5,
  outcome: 'SEND_OK',
  queueId: 0,
  queueOffset: null,
  code: null,
  remark: null,
  offsetMsgId: null,
  ...more,
});
export const sendsOf = (keys: string) => keys.split(' ').map((key) => send(key));
export const queue = (keys: string, more: Partial<TappedDelivery> = {}): TappedDelivery[] =>
  Array.from(keys.split(' '), (key, queueOffset) => ({
    key,
    topic: 'T',
    queueId: 0,
    queueOffset,
    reconsumeTimes: 0,
    group: 'G',
    broker: 'broker-a-0',
    physicalOffset: 0,
    atMs: 300,
    ...more,
  }));

export interface Run {
  readonly sends: readonly TappedSend[];
  readonly log: readonly StoredCopy[];
  readonly deliveries?: readonly TappedDelivery[];
  readonly progress?: Partial<QueueProgress>;
  readonly subscription?: Partial<Subscription>;
  /** The subscription of a second group, H. */
  readonly second?: Partial<Subscription>;
  readonly unread?: readonly string[];
  readonly events?: ProgramHistory;
  readonly readMs?: number;
}

export function reported(lines: Partial<Record<ReportedEvent['event'], string>>): ProgramHistory {
  const history = Object.assign(new ProgramHistory(), { isAnnounced: true });
  for (const [event, ids] of Object.entries({ sent: lines.acknowledged, ...lines }))
    for (const id of ids?.split(' ') ?? []) history.add({ event: event as ReportedEvent['event'], id }, 300);
  return history;
}

/** By default, each group has committed the whole log. */
export function judged({
  sends,
  log,
  deliveries = [],
  progress,
  subscription = {},
  second,
  unread = [],
  events = new ProgramHistory(),
  readMs = 70_000,
}: Run) {
  const groups = Object.entries({ G: subscription, ...(second && { H: second }) });
  const traffic: ProgramTraffic = {
    sends,
    deliveries,
    subscriptions: Array.from(groups, ([group, overrides]) => ({
      group,
      topic: 'T',
      sinceMs: 0,
      receivers: 1,
      isOrderly: false,
      filtered: new Set<string>(),
      ...overrides,
    })),
    progress: new Map(
      Array.from(groups, ([group]) => [
        `${group} T 0`,
        { position: 999, committed: 999, passed: [[0, 999]], ...progress },
      ]),
    ),
  };
  return determineProgramFates({ events, traffic, log, unread, period: { faultMs: 100, endMs: 1000, readMs } });
}

/** The lists that are not empty, except the totals, and the kinds of doubt. */
export function found(run: Run) {
  const { lists, doubts } = judged(run);
  const all = Object.entries({ ...lists, acknowledged: [], unprocessed: [], doubts: doubts.map(({ kind }) => kind) });
  return Object.fromEntries(all.flatMap(([name, list]) => (list.length > 0 ? [[name, list.join(' ')]] : [])));
}
