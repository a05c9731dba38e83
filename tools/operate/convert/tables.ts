import { mkdirSync } from 'node:fs';
import path from 'node:path';
import { systemDisk } from '../../../reference-impl/base/disk.ts';
import { replaceFileDurably } from '../../../reference-impl/base/durable-file.ts';
import { type CarriedOverState, type OffsetTable, consumerOffsetTableNames, readConfigTable } from './carried.ts';
import { copyDurably } from './synced.ts';

/** Files in `config` that are rebuilt by merging the offsets of all members. */
const mergedOffsetFiles = new Set(['consumerOffset.json', 'delayOffset.json']);

/**
 * The files whose topics or groups are merged across members, each with the key of its table. Merging is needed because
 * followers may lack the leader's latest changes. A table's version does not show which copy is newest, because
 * followers of 4.9 and 5.3 stamp it with the time of copying. An extra name only creates an empty topic, whereas a
 * missing name hides the topic's messages.
 */
const mergedTableKeyByFile: Readonly<Record<string, string>> = {
  'topics.json': 'topicConfigTable',
  'subscriptionGroup.json': 'subscriptionGroupTable',
};

/** Maps the name of each file in `config` to the paths of all members' copies of it, with the preferred copy first. */
export type ConfigFileCopies = Readonly<Record<string, readonly [string, ...string[]]>>;

/**
 * Chooses a copy of each file in `config`: the newest for a JSON table, and the first member's for any other file.
 * @param roots the local stores
 */
export function chooseConfigFileCopies(roots: readonly string[]): ConfigFileCopies {
  const chosen: Record<string, [string, ...string[]]> = {};
  for (const root of roots) {
    for (const { name, isDirectory } of systemDisk.list(path.join(root, 'config'))) {
      if (isDirectory || mergedOffsetFiles.has(name) || name.endsWith('.bak') || name.endsWith('.tmp')) continue;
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
    const { timestamp = 0, counter = 0 } = (readConfigTable(store, name)?.dataVersion ?? {}) as Record<string, number>;
    return { timestamp, counter };
  };
  const rootVersion = version(root);
  const others = version(path.dirname(path.dirname(rival)));
  return (
    rootVersion.timestamp > others.timestamp ||
    (rootVersion.timestamp === others.timestamp && rootVersion.counter > others.counter)
  );
}

export function writeConfigFiles(
  folder: string,
  tables: ConfigFileCopies,
  carried: CarriedOverState,
  from: string,
): void {
  const config = path.join(folder, 'config');
  mkdirSync(config, { recursive: true });
  const write = (name: string, content: object) =>
    replaceFileDurably(systemDisk, path.join(config, name), JSON.stringify(content, null, '\t'));
  for (const [name, [file, ...others]] of Object.entries(tables)) {
    const whole = withMissingNames(name, file, others);
    if (whole === null) copyDurably(file, path.join(config, name));
    else write(name, whole);
  }
  const offsets = readConfigTable(from, 'consumerOffset.json') ?? {};
  write('consumerOffset.json', {
    ...offsets,
    ...Object.fromEntries(
      consumerOffsetTableNames.flatMap((name) => {
        const table = carried.progress[name] ?? {};
        return name in offsets || Object.keys(table).length > 0 ? [[name, table]] : [];
      }),
    ),
    ...('groupTopicMap' in offsets ? { groupTopicMap: topicsByGroup(carried.progress.offsetTable ?? {}) } : {}),
  });
  write('delayOffset.json', { ...readConfigTable(from, 'delayOffset.json'), offsetTable: carried.delayProgress });
}

/** The table plus the topics or groups that only other members have; null if none are missing. */
function withMissingNames(name: string, file: string, others: readonly string[]): object | null {
  const key = mergedTableKeyByFile[name];
  if (key === undefined) return null;
  const read = (of: string) => readConfigTable(path.dirname(path.dirname(of)), name);
  const table = read(file);
  const ownEntries = table?.[key] ?? {};
  const all = Object.assign({}, ...others.map((other) => read(other)?.[key]), ownEntries) as object;
  return Object.keys(all).length === Object.keys(ownEntries).length ? null : { ...table, [key]: all };
}

function topicsByGroup(offsets: OffsetTable): Record<string, string[]> {
  const topics = new Map<string, string[]>();
  for (const [topic, group, ...rest] of Object.keys(offsets).map((key) => key.split('@'))) {
    if (group !== undefined && rest.length === 0) topics.set(group, [...(topics.get(group) ?? []), topic!]);
  }
  return Object.fromEntries(topics);
}
