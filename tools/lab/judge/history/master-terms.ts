import type { TimedEvent, ControllerRecordEvent } from './events.ts';
import type { MasterObservation } from './ledger.ts';

/** A time during which one broker was the master of its group, possibly over several epochs. */
export interface MasterTerm {
  readonly broker: string;
  /** When the lab first saw this master, which is slightly after its election. */
  readonly seenMs: number;
}

/** The successive masters of a group in controller mode, according to the controllers and the brokers themselves. */
export function masterTerms(history: readonly TimedEvent[], group: string): MasterTerm[] {
  const terms: MasterTerm[] = [];
  let newestEpoch = 0;
  for (const event of history) {
    if ((event.kind !== 'record' && event.kind !== 'claim') || event.group !== group) continue;
    const broker = event.kind === 'record' ? lastMasterIn(event) : event.broker;
    if (broker === null || event.masterEpoch <= newestEpoch) continue;
    newestEpoch = event.masterEpoch;
    if (terms.at(-1)?.broker !== broker) terms.push({ broker, seenMs: event.atMs });
  }
  return terms;
}

/**
 * Returns the record's master or, if it has none, the only member of the SyncStateSet. A master can be elected and fail
 * between two polls, and it then remains as that only member.
 */
function lastMasterIn({ master, inSync }: ControllerRecordEvent): string | null {
  return master ?? (inSync.length === 1 ? inSync[0]! : null);
}

/** Returns the controllers' records of a group's master and SyncStateSet, in order. */
export function controllerRecordsOfGroup(
  history: readonly TimedEvent[],
  group: string,
): TimedEvent<ControllerRecordEvent>[] {
  return history.filter((event) => event.kind === 'record').filter((record) => record.group === group);
}

/** Whether the controllers had a replica in the SyncStateSet throughout a period. */
export function wasInSync(
  records: readonly TimedEvent<ControllerRecordEvent>[],
  broker: string,
  fromMs: number,
  untilMs: number,
): boolean {
  const first = records.findLastIndex(({ atMs }) => atMs <= fromMs);
  return (
    first !== -1 &&
    records.every(({ atMs, inSync }, i) => i < first || (i > first && atMs > untilMs) || inSync.includes(broker))
  );
}

/** Returns the index of the broker's last term as master that had begun by `atMs`, or -1 if there is none. */
export function masterTermIndexAt(terms: readonly MasterTerm[], broker: string | undefined, atMs: number): number {
  return terms.findLastIndex((term) => term.broker === broker && term.seenMs <= atMs);
}

/**
 * Returns every reported pair of master and epoch. The reports come from each controller separately, even a partitioned
 * one, and from each replica about itself.
 */
export function masterObservations(history: readonly TimedEvent[], group: string): MasterObservation[] {
  return history.flatMap((event) => observationOf(event, group));
}

function observationOf(event: TimedEvent, group: string): MasterObservation[] {
  const row = { brokerName: group, seenMs: event.atMs };
  if (event.kind === 'record' && event.group === group && event.master !== null)
    return [{ ...row, masterEpoch: event.masterEpoch, masterAddress: event.master, source: event.controller }];
  if (event.kind === 'claim' && event.group === group)
    return [{ ...row, masterEpoch: event.masterEpoch, masterAddress: event.broker, source: event.broker }];
  return [];
}
