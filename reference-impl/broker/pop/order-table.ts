// The format of config/consumerOrderInfo.json, in which the queue ids are unquoted keys:
//   {"table":{"<topic>@<group>":{<queueId>:{order info},…}}}
import { fieldsOf } from '../../remoting/bodies/fields.ts';
import { writeFastjson } from '../../base/fastjson-writer.ts';
import type { ConfigFile } from '../../base/config-file.ts';
import type { ConfigFolder } from '../config-files/config-folder.ts';
import type { Table } from '../tables/table.ts';
import type { TableSet } from '../tables/table-set.ts';
import { orderlyBlockedUntil, type OrderInfo, orderInfoFields, readOrderInfo } from './order-info.ts';

/** A queue's entry is dropped after this many ms without consumption. */
const unusedEntryMaxMs = 24 * 3600 * 1000;

/** The in-flight batches of orderly POP consumers. */
export class OrderlyPopTable implements Table {
  readonly name = 'orders';
  readonly file: ConfigFile;
  readonly #tables: TableSet;
  readonly #queues = new Map<string, Map<number, OrderInfo>>();

  /** Loads the table from `consumerOrderInfo.json`. Throws STORE_CORRUPT. */
  constructor(folder: ConfigFolder) {
    this.#tables = folder.tables;
    this.file = folder.file('consumerOrderInfo.json');
    for (const [key, queues] of Object.entries(fieldsOf(this.file.load()?.table, 'table'))) this.take(key, queues);
    folder.tables.open(this);
  }

  get size(): number {
    return this.#queues.size;
  }

  get(group: string, topic: string, queueId: number): OrderInfo | undefined {
    return this.#queues.get(`${topic}@${group}`)?.get(queueId);
  }

  set(group: string, topic: string, queueId: number, info: OrderInfo): void {
    const key = `${topic}@${group}`;
    const queues = this.#queues.get(key) ?? new Map<number, OrderInfo>();
    this.#queues.set(key, queues.set(queueId, info));
    this.#tables.changed(this, [key]);
  }

  /**
   * Returns the time until which a queue is blocked for this attempt (see `orderlyBlockedUntil`), or 0 if the queue has
   * no in-flight batch.
   */
  freeAt(group: string, topic: string, queueId: number, attemptId: string | null): number {
    const info = this.get(group, topic, queueId);
    return info === undefined ? 0 : orderlyBlockedUntil(info, attemptId);
  }

  clear(group: string, topic: string, queueId: number): void {
    const key = `${topic}@${group}`;
    if (this.#queues.get(key)?.delete(queueId)) this.#tables.changed(this, [key]);
  }

  deleteTopic(topic: string): void {
    const keys = [...this.#queues.keys()].filter((key) => key.startsWith(`${topic}@`));
    if (keys.length === 0) return;
    for (const key of keys) this.#queues.delete(key);
    this.#tables.changed(this, keys);
    this.persist();
  }

  /**
   * Drops the entries of queues that have not been consumed for a long time or no longer exist.
   * @param isKnown whether the group and the queue still exist
   */
  forgetUnused(nowMs: number, isKnown: (topic: string, group: string, queueId: number) => boolean): void {
    for (const [key, queues] of this.#queues) {
      const [topic = '', group = ''] = key.split('@');
      for (const [queueId, { lastConsumeMs }] of queues) {
        if (nowMs - lastConsumeMs > unusedEntryMaxMs || !isKnown(topic, group, queueId))
          this.clear(group, topic, queueId);
      }
      if (queues.size === 0) this.#queues.delete(key);
    }
  }

  persist(): void {
    this.#tables.save(this);
  }

  keys(): Iterable<string> {
    return this.#queues.keys();
  }

  entry(key: string): Map<number, object> | null {
    const queues = this.#queues.get(key);
    if (queues === undefined) return null;
    return new Map(Array.from(queues, ([queueId, info]) => [queueId, orderInfoFields(info)]));
  }

  take(key: string, entry: unknown): void {
    const infos = Object.entries(fieldsOf(entry, key)).map(([id, info]) => [Number(id), readOrderInfo(info)] as const);
    if (entry === null) this.#queues.delete(key);
    else this.#queues.set(key, new Map(infos.filter((info): info is [number, OrderInfo] => info[1] !== null)));
  }

  text(): string {
    // Write compact JSON. Apache RocketMQ pretty-prints this file, but it can also read the compact form.
    return writeFastjson({ table: Object.fromEntries(Array.from(this.keys(), (key) => [key, this.entry(key)])) });
  }
}
