import { type Violation, occurrenceViolations, violation } from '../history/ledger.ts';
import type { TimedEvent, ControllerRecordEvent } from '../history/events.ts';

/** The observer sees a change of the SyncStateSet within this time. */
const observationDelayMs = 5_000;

/**
 * Finds elections that left an exited broker in the SyncStateSet. The next election could choose that broker and lose
 * the messages written since.
 */
export function deadBrokersInSyncStateSet(history: readonly TimedEvent[], group: string): Violation[] {
  const ended = new Map<string, number>();
  const found: object[] = [];
  let last = null as ControllerRecordEvent | null;
  for (const event of history) {
    if (event.kind === 'process') {
      if (event.isExit) ended.set(event.process, event.atMs);
      else ended.delete(event.process);
    }
    if (event.kind !== 'record' || event.group !== group || event.masterEpoch < (last?.masterEpoch ?? 0)) continue;
    const { masterEpoch, syncStateSetEpoch, master, inSync, atMs } = event;
    const before = last;
    last = event;
    if (masterEpoch === before?.masterEpoch || master === null) continue;
    // Each election changes the set once. If there were further changes, the broker may have rejoined and exited only
    // just now.
    const isByElection =
      before !== null && syncStateSetEpoch - before.syncStateSetEpoch === masterEpoch - before.masterEpoch;
    const isOld = (name: string) => (ended.get(name) ?? Infinity) <= (isByElection ? atMs : atMs - observationDelayMs);
    const lost = inSync.filter((name) => name !== master && isOld(name));
    if (lost.length > 0) found.push({ masterEpoch, master, lost });
  }
  return occurrenceViolations('sync-state-set', found, 'the SyncStateSet had a lost broker after an election');
}

/** The most changes of the SyncStateSet that faults and restarts can explain within `flappingMs`. */
const maxSetChanges = 20;
const flappingMs = 3_000;

/**
 * Detects a replica that repeatedly joins and leaves the SyncStateSet. If the master fails meanwhile, there may be no
 * successor.
 */
export function checkSyncStateSetFlapping(history: readonly TimedEvent[], group: string): Violation[] {
  const records = history.filter(
    (event): event is TimedEvent<ControllerRecordEvent> => event.kind === 'record' && event.group === group,
  );
  const changesAfter = ({ atMs, masterEpoch, syncStateSetEpoch }: ControllerRecordEvent & { atMs: number }) => {
    const isNear = (record: TimedEvent<ControllerRecordEvent>) =>
      record.masterEpoch === masterEpoch && record.atMs <= atMs + flappingMs;
    return (records.findLast(isNear)?.syncStateSetEpoch ?? 0) - syncStateSetEpoch;
  };
  const restless = records.find((record) => changesAfter(record) > maxSetChanges);
  return restless === undefined
    ? []
    : [
        violation(
          'sync-state-set',
          '1 replica repeatedly joins and leaves the SyncStateSet',
          [{ atMs: restless.atMs, changes: changesAfter(restless) }],
          { id: 'sync-state-set-flapping' },
        ),
      ];
}

/** The number of elections tolerated within `electionsMs`, plus one for each fault or operator request. */
const maxElections = 8;
const electionsMs = 15_000;

/** Detects elections in rapid succession. Each new master refuses sends until it has switched roles. */
export function checkMasterFlapping(history: readonly TimedEvent[], group: string): Violation[] {
  const atMs = new Map<number, number>();
  for (const event of history) {
    if (event.kind !== 'record' || event.group !== group || event.master === null) continue;
    if (!atMs.has(event.masterEpoch)) atMs.set(event.masterEpoch, event.atMs);
  }
  const times = [...atMs.values()].sort((a, b) => a - b);
  const isCause = (event: TimedEvent) =>
    event.kind === 'request' || (event.kind === 'fault' && event.what === 'begins');
  const causesMs = history.filter(isCause).map(({ atMs: causeMs }) => causeMs);
  const within = (all: readonly number[], fromMs: number) =>
    all.filter((ms) => ms >= fromMs && ms <= fromMs + electionsMs);
  const isFlapping = (ms: number) => within(times, ms).length - within(causesMs, ms).length > maxElections;
  const fromMs = times.find(isFlapping);
  if (fromMs === undefined) return [];
  const found = { atMs: fromMs, withinMs: within(times, fromMs).at(-1)! - fromMs };
  return [violation('election', `1 group elected more than ${maxElections} masters within seconds`, [found])];
}

/**
 * Returns the controller records of elections whose winner was not in the SyncStateSet. An election changes the set
 * once. If the set's epoch grew by more than 1, the lab has missed a version of the set that the winner may have
 * joined, so that election is not reported.
 */
export function uncleanElections(
  records: readonly TimedEvent<ControllerRecordEvent>[],
  replicas: readonly string[],
): TimedEvent<ControllerRecordEvent>[] {
  return records.filter(({ master, masterEpoch, syncStateSetEpoch }, i) => {
    const before = records.slice(0, i).filter((record) => record.syncStateSetEpoch >= syncStateSetEpoch - 1);
    // A broker that has moved is recorded by its old address instead of its name.
    const excludesWinner = ({ inSync }: ControllerRecordEvent) =>
      inSync.length > 0 && inSync.every((name) => name !== master && replicas.includes(name));
    return (
      replicas.includes(master ?? '') &&
      before.length > 0 &&
      before.every((record) => record.masterEpoch < masterEpoch && excludesWinner(record))
    );
  });
}
