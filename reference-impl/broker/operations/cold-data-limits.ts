// config/coldDataLimits.json, which Apache's broker ignores: {"configTable":{"<group>":<bytes>,…}}
import type { ConfigFile } from '../../base/config-file.ts';
import { writeFastjson } from '../../base/fastjson-writer.ts';
import { fieldsOf } from '../../remoting/bodies/fields.ts';
import type { ConfigFolder } from '../config-files/config-folder.ts';
import type { Table } from '../tables/table.ts';
import type { TableSet } from '../tables/table-set.ts';

/** The thresholds for cold reads that operators have set, by consumer group. */
export class ColdDataLimits implements Table {
  readonly name = 'coldDataLimits';
  readonly file: ConfigFile;
  readonly #tables: TableSet;
  readonly #limits = new Map<string, bigint>();

  /** Loads the limits. Throws STORE_CORRUPT. */
  constructor(folder: ConfigFolder) {
    this.file = folder.file('coldDataLimits.json');
    this.#tables = folder.tables;
    const stored = fieldsOf(this.file.load()?.configTable, 'configTable');
    for (const [group, bytes] of Object.entries(stored)) this.take(group, bytes);
    folder.tables.open(this);
  }

  get size(): number {
    return this.#limits.size;
  }

  /** Sets a group's limit, or removes it with null. */
  set(group: string, bytes: bigint | null): void {
    this.take(group, bytes);
    this.#tables.changed(this, [group]);
  }

  fields(): Record<string, bigint> {
    return Object.fromEntries(this.#limits);
  }

  keys(): Iterable<string> {
    return this.#limits.keys();
  }

  entry(group: string): bigint | null {
    return this.#limits.get(group) ?? null;
  }

  take(group: string, bytes: unknown): void {
    if (bytes === null) this.#limits.delete(group);
    else this.#limits.set(group, BigInt(bytes as number | bigint));
  }

  text(): string {
    return writeFastjson({ configTable: this.fields() });
  }
}
