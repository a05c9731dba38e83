import { convertSettingValue } from './convert.ts';
import { type ConfigOf, type KeySpec, type KeyTable, releaseHasKey } from './key-table.ts';
import { findClosestWord } from './nearest.ts';
import type { PropertyLine } from './properties.ts';

/**
 * A warning about a line of a properties file that does not have the effect that it appears to have. Apache RocketMQ
 * accepts such lines silently.
 */
export interface ConfigRemark {
  readonly line: number;
  readonly key: string;
  readonly value: string;
  readonly text: string;
}

export interface AppliedProperties<Table extends KeyTable> {
  readonly values: Partial<ConfigOf<Table>>;
  readonly remarks: readonly ConfigRemark[];
}

/**
 * Applies properties like Java's `MixAll.properties2Object`: an invalid value keeps the default, any boolean other than
 * "true" is false, and unknown keys are ignored. Keys of other releases count as unknown.
 * @param release `old`, `new`, or a version such as 5.1.4
 */
export function applyProperties<Table extends KeyTable>(
  table: Table,
  release: string,
  pairs: readonly PropertyLine[],
): AppliedProperties<Table> {
  const values: Record<string, unknown> = {};
  const remarks: ConfigRemark[] = [];
  for (const pair of pairs) {
    const spec = Object.hasOwn(table, pair.key) ? table[pair.key] : undefined;
    if (spec === undefined || !releaseHasKey(spec, release)) {
      remarks.push({ ...pair, text: unknownKey(table, release, pair.key) });
      continue;
    }
    const value = convertSettingValue(spec, pair.value, release);
    if (value === undefined) {
      remarks.push({ ...pair, text: `not ${wanted(spec)}: the default is used` });
      // Also drop any value from an earlier line, because Java's Properties keeps only the last line for a key.
      delete values[pair.key];
    } else values[pair.key] = value;
    if (spec.kind === 'boolean' && !/^(true|false)$/i.test(pair.value)) {
      remarks.push({ ...pair, text: 'neither true nor false: treated as false' });
    }
  }
  return { values: values as Partial<ConfigOf<Table>>, remarks };
}

function unknownKey(table: KeyTable, release: string, key: string): string {
  if (Object.hasOwn(table, key)) return `release ${release} does not know this key`;
  const known = Object.keys(table).filter((name) => releaseHasKey(table[name]!, release));
  const similar = findClosestWord(key, known);
  return similar === undefined ? 'unknown key' : `unknown key; did you mean ${similar}?`;
}

function wanted(spec: KeySpec<unknown>): string {
  return spec.words === undefined ? `of type ${spec.kind}` : `one of ${spec.words.join(', ')}`;
}
