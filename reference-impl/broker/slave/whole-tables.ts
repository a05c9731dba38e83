// Reads the tables that Apache's requests return (`SlaveSynchronize`). A slave with a fixed role copies these, and so
// does every slave of an Apache master.
import { readDataVersion } from '../../remoting/bodies/data-version.ts';
import { type BodyFields, fieldsOf } from '../../remoting/bodies/fields.ts';
import { groupEntries } from '../groups/group-table.ts';
import { requestModeEntries } from '../pop/assignment/request-modes.ts';
import type { Table, TableChanges, TableEntry } from '../tables/table.ts';
import type { Broker } from '../broker.ts';

/**
 * @param isComplete whether the master has taken its role. Until then, it may lack topics that exist only in its log.
 */
export function topicChanges({ topics, mappings }: Broker, fields: BodyFields, isComplete: boolean): TableChanges {
  const entriesOf = (name: string) => () => Object.entries(fieldsOf(fields[name], name));
  const changes = replacement(topics, fields.dataVersion, entriesOf('topicConfigTable'), isComplete);
  if (!isComplete) return changes;
  // An Apache slave does not copy the mappings of static topics, and confuses logical and physical queues as master.
  const mapped = replacement(mappings, fields.mappingDataVersion, entriesOf('topicQueueMappingDetailMap'), true);
  return { ...changes, ...mapped };
}

export function groupChanges({ groups }: Broker, fields: BodyFields, isComplete: boolean): TableChanges {
  return replacement(groups, fields.dataVersion, () => groupEntries(fields), isComplete);
}

export function requestModeChanges({ requestModes }: Broker, fields: BodyFields): TableChanges {
  return { [requestModes.name]: { entries: requestModeEntries(fields), isWhole: true } };
}

/** Replaces a table that has another version. An incomplete copy only adds what is missing. */
function replacement(
  table: Required<Table>,
  dataVersion: unknown,
  entries: () => readonly TableEntry[],
  isComplete: boolean,
): TableChanges {
  const version = readDataVersion(dataVersion, 'new');
  if (version === null || table.version.equals(version)) return {};
  if (isComplete) return { [table.name]: { entries: entries(), version, isWhole: true } };
  return { [table.name]: { entries: entries().filter(([key]) => table.entry(key) === null) } };
}
