// Up to release 0.10, config/topics.changes had the changes that a large topics.json lacked, one JSON line each:
//   {"from":DataVersion,"to":DataVersion,"topics":[TopicConfig],"deleted":[name]}
// A line applies only if the table has the version `from`.
import type { DataVersion } from '../../remoting/bodies/data-version.ts';
import type { ConfigFolder } from '../config-files/config-folder.ts';
import type { Table } from '../tables/table.ts';

interface FormerChange {
  readonly from: DataVersion;
  readonly to: DataVersion;
  readonly topics: readonly { readonly topicName: string }[];
  readonly deleted: readonly string[];
}

/** Moves the changes of an earlier release's journal into `topics.json`. */
export function migrateTopicChanges(folder: ConfigFolder, table: Required<Table>): void {
  const path = folder.path('topics.changes');
  if (!folder.disk.exists(path)) return;
  for (const line of folder.disk.readText(path).split('\n').slice(0, -1)) {
    const change = parse(line);
    if (change === null) break;
    if (!table.version.equals(change.from)) continue;
    for (const topic of change.topics) table.take(topic.topicName, topic);
    for (const topic of change.deleted) table.take(topic, null);
    table.version.assign(change.to);
  }
  if (table.file.saveDurably(table.text())) folder.disk.remove(path);
}

function parse(line: string): FormerChange | null {
  try {
    return JSON.parse(line) as FormerChange;
  } catch {
    return null;
  }
}
