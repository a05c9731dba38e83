import { type DataVersion, readDataVersion } from '../../remoting/bodies/data-version.ts';
import { readStringKeyedMap } from '../../remoting/bodies/fields.ts';
import {
  mappingDetailFields,
  readMappingDetail,
  type TopicQueueMappingDetail,
} from '../../remoting/bodies/topic-queue-mapping-detail.ts';
import type { TopicQueueMappingInfo } from '../../remoting/bodies/topic-queue-mapping-info.ts';
import type { ConfigFile } from '../../base/config-file.ts';
import type { ConfigFolder } from '../config-files/config-folder.ts';
import type { TableVersion } from '../config-files/data-version.ts';
import { type ConfigFileValue, writePrettyJson } from '../config-files/pretty.ts';
import type { Table } from '../tables/table.ts';
import type { TableSet } from '../tables/table-set.ts';
import { mergeQueueMapping } from './merged-mapping.ts';

/** The broker's static topic mappings, saved to `config/topicQueueMapping.json` on each change. */
export class StaticTopicMappings implements Table {
  readonly name = 'mappings';
  readonly file: ConfigFile;
  readonly version: TableVersion;
  readonly #tables: TableSet;
  readonly #mappings = new Map<string, TopicQueueMappingDetail>();
  readonly #listeners: (() => void)[] = [];

  /** Loads the mappings from `topicQueueMapping.json`. Throws STORE_CORRUPT. */
  constructor(folder: ConfigFolder) {
    this.version = folder.newVersion();
    this.#tables = folder.tables;
    this.file = folder.file('topicQueueMapping.json');
    const stored = this.file.load();
    if (stored !== null) this.#addMappings(stored.topicQueueMappingInfoMap, readDataVersion(stored.dataVersion, 'new'));
    folder.tables.open(this);
  }

  /** Registers a listener that runs after each change, since a queue's leader may have moved. */
  onChange(listener: () => void): void {
    this.#listeners.push(listener);
  }

  get size(): number {
    return this.#mappings.size;
  }

  get(topic: string): TopicQueueMappingDetail | undefined {
    return this.#mappings.get(topic);
  }

  /**
   * Applies a mapping from mqadmin. Throws `MappingRefusal`.
   * @param force skip the checks against the existing mapping
   */
  update(mapping: TopicQueueMappingDetail, force: boolean): void {
    this.#mappings.set(mapping.topic, mergeQueueMapping(this.#mappings.get(mapping.topic), mapping, force));
    this.#changed(mapping.topic);
  }

  delete(topic: string): void {
    if (this.#mappings.delete(topic)) this.#changed(topic);
  }

  /** The mapping info to register with NameServers: the logical queues that this broker leads. */
  infos(topics: Iterable<string>): Map<string, TopicQueueMappingInfo> {
    const infos = new Map<string, TopicQueueMappingInfo>();
    for (const topic of topics) {
      const mapping = this.#mappings.get(topic);
      if (mapping !== undefined) infos.set(topic, infoOf(mapping));
    }
    return infos;
  }

  fields(): Record<string, object> {
    return Object.fromEntries(Array.from(this.#mappings, ([topic, mapping]) => [topic, mappingDetailFields(mapping)]));
  }

  keys(): Iterable<string> {
    return this.#mappings.keys();
  }

  entry(topic: string): object | null {
    const mapping = this.#mappings.get(topic);
    return mapping === undefined ? null : mappingDetailFields(mapping);
  }

  take(topic: string, entry: unknown): void {
    if (entry === null) this.#mappings.delete(topic);
    else this.#mappings.set(topic, readMappingDetail(entry));
  }

  text(): string {
    const fields = { dataVersion: this.version.fields('new'), topicQueueMappingInfoMap: this.fields() };
    return writePrettyJson(fields as ConfigFileValue);
  }

  #changed(topic: string): void {
    this.version.next();
    this.#tables.changed(this, [topic]);
    this.#tables.save(this);
    for (const listener of this.#listeners) listener();
  }

  #addMappings(table: unknown, version: DataVersion | null): void {
    for (const [topic, mapping] of readStringKeyedMap(table, 'topicQueueMappingInfoMap', readMappingDetail)) {
      this.#mappings.set(topic, mapping);
    }
    if (version !== null) this.version.assign(version);
  }
}

function infoOf({ bname, dirty, epoch, scope, topic, totalQueues, hostedQueues }: TopicQueueMappingDetail) {
  const led = [...hostedQueues].flatMap(([globalId, items]) => {
    const leader = items.at(-1);
    return leader?.bname === bname ? [[globalId, leader.queueId] as const] : [];
  });
  return { bname, currIdMap: new Map(led), dirty, epoch, scope, topic, totalQueues };
}
