// <store>/config/<name>       a broker's table of topics, groups or offsets, in fastjson's dialect of JSON
// <store>/config/<name>.bak   the previous contents
import { readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import { errorText } from '../../../../reference-impl/base/errors.ts';
import { readFastjson } from '../text/fastjson.ts';

/** The tables that a broker loads at startup, each mapped to the first release that has it. */
const tables: Readonly<Record<string, string>> = {
  'topics.json': '4.0.0',
  'topicQueueMapping.json': '5.0.0',
  'consumerOffset.json': '4.0.0',
  'subscriptionGroup.json': '4.0.0',
  'consumerFilter.json': '4.2.0',
  'consumerOrderInfo.json': '5.0.0',
  'delayOffset.json': '4.0.0',
  timermetrics: '5.0.0',
};

/** A table whose latest version a broker cannot load. */
export interface DamagedTable {
  readonly name: string;
  readonly since: string;
  /** What the broker loads instead: the .bak file (`copy`), an `empty` table, or `nothing`, in which case it exits. */
  readonly takes: 'copy' | 'empty' | 'nothing';
  readonly why: string;
}

export function findDamagedTables(store: string): DamagedTable[] {
  return Object.entries(tables).flatMap(([name, since]): DamagedTable[] => {
    const file = path.join(store, 'config', name);
    const main = contentOf(file);
    const copy = contentOf(`${file}.bak`);
    if (main === 'whole' || (main === 'absent' && copy === 'absent')) return [];
    const why = typeof main === 'string' ? `it is ${main}` : main.why;
    if (copy === 'whole') return [{ name, since, takes: 'copy', why }];
    return [{ name, since, takes: typeof copy === 'string' ? 'empty' : 'nothing', why }];
  });
}

/**
 * Whether any topic in the store has an attribute, such as a message type. False if the topic table is unreadable,
 * which `findDamagedTables` reports.
 */
export function hasTopicAttributes(store: string): boolean {
  const file = path.join(store, 'config/topics.json');
  return contentOf(file) === 'whole' && /"attributes"\s*:\s*\{\s*"/.test(readFileSync(file, 'utf8'));
}

function contentOf(file: string): 'absent' | 'empty' | 'whole' | { readonly why: string } {
  const stat = statSync(file, { throwIfNoEntry: false });
  if (stat === undefined) return 'absent';
  if (stat.isDirectory()) return { why: 'it is a folder' };
  if (stat.size === 0) return 'empty';
  try {
    const read = readFastjson(readFileSync(file, 'utf8'));
    return 'why' in read ? read : 'whole';
  } catch (thrown) {
    return { why: errorText(thrown) };
  }
}
