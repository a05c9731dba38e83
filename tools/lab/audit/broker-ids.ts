import { MASTER_ID } from '../../../reference-impl/remoting/bodies/broker-data.ts';
import { type Violation, violationsOf } from '../check/ledger.ts';
import type { RecordEvent, Timed } from '../run/timeline.ts';

/**
 * Ids of a group that controllers gave to two brokers: the first one may come back with it.
 * @param sinceMs controllers that lost all of their data start over
 */
export function idsGivenTwice(
  history: readonly Timed[],
  brokers: readonly string[],
  group: string,
  sinceMs: number,
): Violation[] {
  const owners = new Map<number, string>();
  const twice = new Map<string, object>();
  const records = history.filter(
    (event): event is Timed<RecordEvent> => event.kind === 'record' && event.group === group,
  );
  for (const { ids = {}, atMs } of records.filter((record) => record.atMs >= sinceMs)) {
    for (const [broker, id] of Object.entries(ids)) {
      // An address that nobody has any more is nobody's name, and up to 5.1.0 whoever is master has 0 for so long.
      if (!brokers.includes(broker) || id === MASTER_ID) continue;
      const owner = owners.get(id);
      if (owner === undefined) owners.set(id, broker);
      else if (owner !== broker) twice.set(`${id} ${broker}`, { id, before: owner, after: broker, atMs });
    }
  }
  return violationsOf('broker-ids', [...twice.values()], 'broker ids were reassigned to another broker');
}
