import { type Violation, violationsFromRows } from '../history/ledger.ts';
import type { TimedEvent, ControllerRecordEvent } from '../history/events.ts';

/**
 * Finds broker ids that the controllers assigned to two brokers of a group. The first broker could return with the same
 * id.
 * @param sinceMs earlier records are ignored, because controllers that lost all their data assign ids afresh
 */
export function reusedBrokerIds(
  history: readonly TimedEvent[],
  brokers: readonly string[],
  group: string,
  sinceMs: number,
): Violation[] {
  const owners = new Map<number, string>();
  const twice = new Map<string, object>();
  const records = history.filter(
    (event): event is TimedEvent<ControllerRecordEvent> => event.kind === 'record' && event.group === group,
  );
  for (const { ids = {}, atMs } of records.filter((record) => record.atMs >= sinceMs)) {
    for (const [broker, id] of Object.entries(ids)) {
      // Skip addresses that no broker has any more. Skip id 0 too: up to 5.1.0, it is reported for whichever broker is
      // master.
      if (!brokers.includes(broker) || id === 0) continue;
      const owner = owners.get(id);
      if (owner === undefined) owners.set(id, broker);
      else if (owner !== broker) twice.set(`${id} ${broker}`, { id, before: owner, after: broker, atMs });
    }
  }
  return violationsFromRows('broker-ids', [...twice.values()], 'broker ids were reassigned to another broker');
}
