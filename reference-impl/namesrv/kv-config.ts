// Format of kvConfig.json, which is rewritten on every change: {"configTable":{"NAMESPACE":{"key":"value"}}}
import { type Disk, systemDisk } from '../base/disk.ts';
import { replaceFileDurably } from '../base/durable-file.ts';
import { SwitchlabError, errorText } from '../base/errors.ts';
import { fieldsOf, mapToRecord, readStringKeyedMap } from '../remoting/bodies/fields.ts';
import { parseFastjson } from '../base/fastjson.ts';
import { writeFastjson } from '../base/fastjson-writer.ts';

/** The namespace for ordered topics. It maps a topic to a value such as `broker-a:4;broker-b:4`. */
export const orderTopicConfigNamespace = 'ORDER_TOPIC_CONFIG';

/** A NameServer's key-value table, which is its only persistent state. Source: `KVConfigManager` in 4.9.7 and 5.3.3. */
export class KvConfig {
  readonly #file: string;
  readonly #disk: Disk;
  readonly #table: Map<string, Map<string, string>>;

  /** Loads `file` if it exists. Throws CONFIG_FILE_UNREADABLE. */
  constructor(file: string, disk: Disk = systemDisk) {
    this.#file = file;
    this.#disk = disk;
    this.#table = load(disk, file);
  }

  get(namespace: string, key: string): string | null {
    return this.#table.get(namespace)?.get(key) ?? null;
  }

  /** Returns all entries of a namespace. A namespace still exists after its last key is deleted. */
  namespace(namespace: string): ReadonlyMap<string, string> | null {
    return this.#table.get(namespace) ?? null;
  }

  put(namespace: string, key: string, value: string): void {
    const entries = this.#table.get(namespace);
    if (entries === undefined) this.#table.set(namespace, new Map([[key, value]]));
    else entries.set(key, value);
    this.#persist();
  }

  delete(namespace: string, key: string): void {
    if (this.#table.get(namespace)?.delete(key)) this.#persist();
  }

  #persist(): void {
    const text = writeFastjson({ configTable: mapToRecord(this.#table, (entries) => mapToRecord(entries, String)) });
    replaceFileDurably(this.#disk, this.#file, text, { backsUp: true });
  }
}

function load(disk: Disk, file: string): Map<string, Map<string, string>> {
  if (!disk.exists(file)) return new Map();
  try {
    const text = disk.readText(file);
    const content = fieldsOf(text.trim() === '' ? null : parseFastjson(text), 'the file');
    return readStringKeyedMap(content.configTable, 'configTable', (entries) =>
      readStringKeyedMap(entries, 'namespace', String),
    );
  } catch (thrown) {
    throw new SwitchlabError('CONFIG_FILE_UNREADABLE', `${file}: ${errorText(thrown)}`, { cause: thrown });
  }
}
