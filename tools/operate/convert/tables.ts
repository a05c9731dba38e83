import { mkdirSync } from 'node:fs';
import path from 'node:path';
import { systemDisk } from '../../../reference-impl/base/disk.ts';
import { replaceDurably } from '../../../reference-impl/base/durable-file.ts';
import { type CarriedState, type Offsets, progressTables, readTable } from './carried.ts';
import { copyDurably } from './synced.ts';

/** Files in `config` that are rebuilt by merging the offsets of all members. */
const merged = new Set(['consumerOffset.json', 'delayOffset.json']);

/**
 * Tables whose entries are merged across members, because followers may lack the leader's latest changes. Versions
 * cannot decide: followers of 4.9 and 5.3 stamp a table with the time of copying. An extra name is only an empty topic,
 * while a missing one hides its messages.
 */
const named: Readonly<Record<string, string>> = {
  'topics.json': 'topicConfigTable',
  'subscriptionGroup.json': 'subscriptionGroupTable',
};

/** By file name, the paths of all members' copies, with the preferred one first. */
export type Tables = Readonly<Record<string, readonly [string, ...string[]]>>;

/**
 * Chooses a copy of each file in `config`: the newest for a JSON table, and the first member's for any other file.
 * @param roots the local stores
 */
export function chooseTables(roots: readonly string[]): Tables {
  const chosen: Record<string, [string, ...string[]]> = {};
  for (const root of roots) {
    for (const { name, isDirectory } of systemDisk.list(path.join(root, 'config'))) {
      if (isDirectory || merged.has(name) || name.endsWith('.bak') || name.endsWith('.tmp')) continue;
      const file = path.join(root, 'config', name);
      const rivals = chosen[name];
      if (rivals === undefined) chosen[name] = [file];
      else if (name.endsWith('.json') && isNewer(root, rivals[0], name)) rivals.unshift(file);
      else rivals.push(file);
    }
  }
  return chosen;
}

function isNewer(root: string, rival: string, name: string): boolean {
  const version = (store: string) => {
    const { timestamp = 0, counter = 0 } = (readTable(store, name)?.dataVersion ?? {}) as Record<string, number>;
    return { timestamp, counter };
  };
  const rootVersion = version(root);
  const others = version(path.dirname(path.dirname(rival)));
  return (
    rootVersion.timestamp > others.timestamp ||
    (rootVersion.timestamp === others.timestamp && rootVersion.counter > others.counter)
  );
}

export function writeTables(folder: string, tables: Tables, carried: CarriedState, from: string): void {
  const config = path.join(folder, 'config');
  mkdirSync(config, { recursive: true });
  const write = (name: string, content: object) =>
    replaceDurably(systemDisk, path.join(config, name), JSON.stringify(content, null, '\t'));
  for (const [name, [file, ...others]] of Object.entries(tables)) {
    const whole = withMissingNames(name, file, others);
    if (whole === null) copyDurably(file, path.join(config, name));
    else write(name, whole);
  }
  const offsets = readTable(from, 'consumerOffset.json') ?? {};
  write('consumerOffset.json', {
    ...offsets,
    ...Object.fromEntries(
      progressTables.flatMap((name) => {
        const table = carried.progress[name] ?? {};
        return name in offsets || Object.keys(table).length > 0 ? [[name, table]] : [];
      }),
    ),
    ...('groupTopicMap' in offsets ? { groupTopicMap: topicsByGroup(carried.progress.offsetTable ?? {}) } : {}),
  });
  write('delayOffset.json', { ...readTable(from, 'delayOffset.json'), offsetTable: carried.delayProgress });
}

/** The table plus the topics or groups that only other members have; null if none are missing. */
function withMissingNames(name: string, file: string, others: readonly string[]): object | null {
  const key = named[name];
  if (key === undefined) return null;
  const read = (of: string) => readTable(path.dirname(path.dirname(of)), name);
  const table = read(file);
  const queueOffsets = table?.[key] ?? {};
  const all = Object.assign({}, ...others.map((other) => read(other)?.[key]), queueOffsets) as object;
  return Object.keys(all).length === Object.keys(queueOffsets).length ? null : { ...table, [key]: all };
}

function topicsByGroup(offsets: Offsets): Record<string, string[]> {
  const topics = new Map<string, string[]>();
  for (const [topic, group, ...rest] of Object.keys(offsets).map((key) => key.split('@'))) {
    if (group !== undefined && rest.length === 0) topics.set(group, [...(topics.get(group) ?? []), topic!]);
  }
  return Object.fromEntries(topics);
}
