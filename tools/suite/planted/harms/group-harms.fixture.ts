// Changes recorded readings into those of a group that harms its replicas, elections, offsets or progress.
/* oxlint-disable no-map-spread -- the recordings are shared, and must stay unchanged */
import type { RecordComparison } from '../../../lab/judge/tables.ts';
import type { Harm } from './message-harms.fixture.ts';
import { Judge, type HistoryReading } from '../../../lab/judge/judge.ts';
import type { ControllerRecordEvent, TimedEvent } from '../../../lab/judge/history/events.ts';
import type { ReplicasReading, SlaveReading } from '../../../lab/judge/replicas.ts';
import { controllerRecordsOfGroup } from '../../../lab/judge/history/master-terms.ts';
import type { TrafficTimes } from '../../../lab/judge/history/timeline-reading.ts';

/** Longer than any deadline on an overloaded machine. */
const stallMs = 30 * 60_000;

export const logsDiverge = ofSlaves((slave, { expiredBelow }) => ({
  ...slave,
  log: { ...slave.log, unequal: [{ startOffset: expiredBelow, differsAt: slave.log.masterEnd - 1 }] },
}));

/** Each queue of a slave lacks every second message. */
export const queuesDiverge = ofSlaves((slave) => {
  const [slaveQueues = [], master = []] = slave.queues ?? [];
  const thinned = slaveQueues.map((queue) => ({
    ...queue,
    maxOffset: Math.floor(queue.maxOffset / 2),
    messages: queue.messages.filter((_, i) => i % 2),
  }));
  return { ...slave, queues: [thinned, master] };
});

export const twoMasters = ofFailover((events, { election, former }) =>
  events.toSpliced(events.indexOf(election), 0, { ...election, controller: 'another controller', master: former }),
);

/** The successor had left the SyncStateSet just before its election. */
export const outsiderElected = ofFailover((events, { election, former }) => {
  const at = events.indexOf(election);
  const before = controllerRecordsOfGroup(events.slice(0, at), election.group).at(-1)!;
  const later = events
    .slice(at)
    .map((event) => (event.kind === 'record' ? { ...event, syncStateSetEpoch: event.syncStateSetEpoch + 1 } : event));
  return [
    ...events.slice(0, at),
    { ...before, atMs: election.atMs, inSync: [former], syncStateSetEpoch: election.syncStateSetEpoch },
    ...later,
  ];
});

/** Brokers forget the offset that an operator has set, and a new master those of the consumers. */
export const offsetVanishes = ofEach((reading) => {
  const records = reading.type === 'check' && reading.check === 'same-answers' ? reading.observed : [];
  const isOffset = (row: object) => (row as RecordComparison).entry === 'offset';
  if (records.some(isOffset))
    return { ...reading, observed: records.map((row) => (isOffset(row) ? { ...row, seen: {} } : row)) };
  if (reading.type !== 'timeline' || !new Judge().next(reading).checked.includes('group-progress')) return null;
  return {
    ...reading,
    offsets: reading.offsets!.map((row) => (row.what === 'found' ? { ...row, offset: null } : row)),
  };
});

export const noFailover = ofStall((events, { election }) => events.slice(0, events.indexOf(election)));

/** The former master comes back, and the controllers never list it as in sync. */
export const neverRejoins = ofStall((events, { election, former }) => {
  const joins = events.findIndex(
    (event) => event.kind === 'record' && event.atMs > election.atMs && event.inSync.includes(former),
  );
  const next = events.findIndex(
    (event, i) =>
      i > joins &&
      (event.kind === 'fault' ? event.what === 'begins' : event.kind === 'process' && event.what.startsWith('SIG')),
  );
  return joins === -1
    ? null
    : events.filter(({ kind }, i) => i < joins || (kind !== 'record' && (next === -1 || i < next)));
});

export const writesStop = ofStall(untilElected, (flow, times) => ({ ...flow, failedMs: [...flow.failedMs, ...times] }));

export const consumptionStops = ofStall(untilElected, (flow, times) =>
  flow.deliveredMs === undefined ? null : { ...flow, acknowledgedMs: [...flow.acknowledgedMs, ...times] },
);

interface Failover {
  readonly election: TimedEvent<ControllerRecordEvent>;
  readonly former: string;
}
type EventChange = (events: readonly TimedEvent[], failover: Failover) => readonly TimedEvent[] | null;

function untilElected(events: readonly TimedEvent[], { election }: Failover): TimedEvent[] {
  return events.slice(0, events.indexOf(election) + 1);
}

function ofEach(change: (reading: HistoryReading) => HistoryReading | null): Harm {
  return (readings) => {
    const changed = readings.map(change);
    return changed.every((changedReading) => changedReading === null)
      ? null
      : changed.map((changedReading, i) => changedReading ?? readings[i]!);
  };
}

function ofSlaves(change: (slave: SlaveReading, reading: ReplicasReading) => SlaveReading): Harm {
  return ofEach((reading) =>
    reading.type === 'replicas' ? { ...reading, slaves: reading.slaves.map((slave) => change(slave, reading)) } : null,
  );
}

function ofFailover(change: EventChange): Harm {
  return ofEach((reading) => {
    if (reading.type !== 'timeline') return null;
    const events = changedAtFailover(reading.events, reading.group, 0, change);
    return events && { ...reading, events };
  });
}

/**
 * The timeline ends with the changed events, and nothing happens for a long time.
 * @param changeFlow gets a time for each second of it
 */
function ofStall(
  change: EventChange,
  changeFlow?: (flow: TrafficTimes, times: readonly number[]) => TrafficTimes | null,
): Harm {
  return ofEach((reading) => {
    if (reading.type !== 'timeline' || reading.progress === undefined) return null;
    const { group, progress, atMs } = reading;
    const events = changedAtFailover(reading.events, group, progress.sinceMs, change);
    const times = Array.from({ length: stallMs / 1000 }, (_, i) => atMs + 1000 * i);
    const flows = progress.flows.flatMap((flow) => changeFlow?.(flow, times) ?? []).slice(0, 1);
    if (events === null || (changeFlow !== undefined && flows.length === 0)) return null;
    return { ...reading, events, atMs: atMs + stallMs, progress: { ...progress, flows } };
  });
}

function changedAtFailover(
  events: readonly TimedEvent[],
  group: string,
  sinceMs: number,
  change: EventChange,
): readonly TimedEvent[] | null {
  const led = controllerRecordsOfGroup(events, group).filter(({ master }) => master !== null);
  const at = led.findIndex(({ master, atMs }, i) => i > 0 && atMs > sinceMs && master !== led[i - 1]!.master);
  return at === -1 ? null : change(events, { election: led[at]!, former: led[at - 1]!.master! });
}
