import { readFileSync } from 'node:fs';
import path from 'node:path';
import { parseFastjson } from '../../../../reference-impl/base/fastjson.ts';

/**
 * Reads the table `key` from the file `name` in a store's `config` folder. Like a broker, it falls back to the backup,
 * because RocketMQ 5 rewrites the file in place: while the broker runs, the file can be empty or incomplete.
 * @returns an empty table if neither file is readable
 */
export function readConfigTable<Row>(store: string, name: string, key: string): Readonly<Record<string, Row>> {
  const file = path.join(store, 'config', name);
  for (const candidate of [file, `${file}.bak`]) {
    try {
      return (parseFastjson(readFileSync(candidate, 'utf8')) as Record<string, Record<string, Row>>)[key] ?? {};
    } catch {
      // The file is missing or incomplete.
    }
  }
  return {};
}
