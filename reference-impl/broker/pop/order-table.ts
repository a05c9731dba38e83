// The format of config/consumerOrderInfo.json, in which the queue ids are unquoted keys:
//   {"table":{"<topic>@<group>":{<queueId>:{order info},…}}}
import { fieldsOf } from '../../remoting/bodies/fields.ts';
import { writeFastjson } from '../../base/fastjson-writer.ts';
import type { ConfigFile } from '../../base/config-file.ts';
import type { ConfigFolder } from '../config-files/config-folder.ts';
import { orderlyBlockedUntil, type OrderInfo, orderInfoFields, readOrderInfo } from './order-info.ts';

/** A queue's entry is dropped after this many ms without consumption. */
const unusedEntryMaxMs = 24 * 3600 * 1000;

/** The in-flight batches of orderly POP consumers. */
export class OrderlyPopTable {
  readonly #file: ConfigFile;
  #queues = new Map<string, Map<number, OrderInfo>>();

  /** Loads the table from `consumerOrderInfo.json`. Throws STORE_CORRUPT. */
  constructor(folder: ConfigFolder) {
    this.#file = folder.file('consumerOrderInfo.json');
    const stored = this.#file.load();
    if (stored !== null) this.replace(stored);
  }

  get(group: string, topic: string, queueId: number): OrderInfo | undefined {
    return this.#queues.get(`${topic}@${group}`)?.get(queueId);
  }

  set(group: string, topic: string, queueId: number, info: OrderInfo): void {
    const key = `${topic}@${group}`;
    const queues = this.#queues.get(key) ?? new Map<number, OrderInfo>();
    this.#queues.set(key, queues.set(queueId, info));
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
    this.#queues.get(`${topic}@${group}`)?.delete(queueId);
  }

  /**
   * Drops the entries of queues that have not been consumed for a long time or no longer exist.
   * @param isKnown whether the group and the queue still exist
   */
  forgetUnused(nowMs: number, isKnown: (topic: string, group: string, queueId: number) => boolean): void {
    for (const [key, queues] of this.#queues) {
      const [topic = '', group = ''] = key.split('@');
      for (const [queueId, { lastConsumeMs }] of queues) {
        if (nowMs - lastConsumeMs > unusedEntryMaxMs || !isKnown(topic, group, queueId)) queues.delete(queueId);
      }
      if (queues.size === 0) this.#queues.delete(key);
    }
  }

  fields(): object {
    const table = Array.from(this.#queues, ([key, queues]) => {
      return [key, new Map(Array.from(queues, ([queueId, info]) => [queueId, orderInfoFields(info)]))] as const;
    });
    return { table: Object.fromEntries(table) };
  }

  /** Replaces the table with a stored or received one. Throws BODY_MALFORMED. */
  replace({ table }: Readonly<Record<string, unknown>>): void {
    const queues = new Map<string, Map<number, OrderInfo>>();
    for (const [key, stored] of Object.entries(fieldsOf(table, 'table'))) {
      const infos = Object.entries(fieldsOf(stored, key)).map(
        ([id, info]) => [Number(id), readOrderInfo(info)] as const,
      );
      queues.set(key, new Map(infos.filter((entry): entry is [number, OrderInfo] => entry[1] !== null)));
    }
    this.#queues = queues;
  }

  persist(): void {
    // Write compact JSON. Apache RocketMQ pretty-prints this file, but it can also read the compact form.
    this.#file.save(writeFastjson(this.fields()));
  }
}
