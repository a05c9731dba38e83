import { errorText } from '../../base/errors.ts';
import { parseFastjson } from '../../base/fastjson.ts';
import { writeFastjson } from '../../base/fastjson-writer.ts';
import type { LoggedChange } from '../../store/changes/change-records.ts';
import { type Broker, isSlave } from '../broker.ts';
import { forgetTopic } from '../topics/deletion.ts';
import type { TableChanges, TableKeys } from './table.ts';

/** A longer change is split, so that its records stay far below `maxMessageSize`. */
const entriesPerRecord = 100;

/**
 * Keeps the tables in step with the changes in the commit log. A master writes them. Every other broker applies them as
 * soon as it has written them, without waiting for their confirmation, so a replica whose log can be elected has the
 * tables too.
 */
export class LoggedChanges {
  readonly #broker: Broker;
  /** The record boundary up to which the log has been read. */
  #offset: number;
  /** The tables reflect the master's log up to here, because they were copied. This log may not have come so far. */
  #copiedOffset = 0;

  /** Begins the journal, and applies the changes that a crash kept from it. */
  constructor(broker: Broker) {
    const { store, role, folder } = broker;
    this.#broker = broker;
    this.#offset = folder.tables.start(store.maxPhyOffset);
    this.#read();
    store.onProgress(() => this.#follow());
    store.onTruncate((offset) => this.#goBackTo(offset));
    role.onChange(() => {
      this.#read();
      this.#copiedOffset = 0;
    });
  }

  /** On a master, appends the present entries of these keys. Returns false if the log has refused them. */
  append(keys: TableKeys): boolean {
    const { store, storeHost, folder } = this.#broker;
    for (const [table, change] of Object.entries(folder.tables.changesOf(keys))) {
      const all = change!.entries;
      for (let first = 0; first < all.length; first += entriesPerRecord) {
        const entries = writeFastjson({ [table]: { entries: all.slice(first, first + entriesPerRecord) } });
        if (typeof store.appendChange({ entries }, storeHost) === 'string') return false;
      }
    }
    return true;
  }

  /** Saves how far the tables reflect the log, so that a restart does not repeat old changes. */
  saveOffset(): void {
    const { store, folder } = this.#broker;
    if (!isSlave(this.#broker)) this.#offset = store.maxPhyOffset;
    folder.tables.reached(this.#offset);
  }

  /**
   * Call it after the tables have taken a copy that the master made when its log ended at `logOffset`. The copy may
   * have overwritten later changes, so those are applied again.
   */
  copied(logOffset: number): void {
    this.#copiedOffset = logOffset;
    this.#offset = Math.min(this.#offset, logOffset);
    this.#read();
  }

  #follow(): void {
    if (isSlave(this.#broker)) this.#read();
    else this.#offset = this.#broker.store.maxPhyOffset;
  }

  #goBackTo(offset: number): void {
    this.#offset = Math.min(this.#offset, offset);
    this.#broker.folder.tables.reached(this.#offset);
  }

  #read(): void {
    const { store, folder } = this.#broker;
    if (this.#offset >= store.writtenOffset) return;
    const changes: LoggedChange[] = [];
    this.#offset = store.readChanges(this.#offset, (change, offset) => {
      if (offset >= this.#copiedOffset) changes.push(change);
    });
    if (changes.length === 0) return;
    for (const change of changes) this.#apply(change);
    folder.tables.reached(this.#offset);
  }

  #apply(change: LoggedChange): void {
    const { folder, store, log } = this.#broker;
    if ('deletedTopic' in change) return forgetTopic(this.#broker, change.deletedTopic);
    try {
      const changes = parseFastjson(change.entries) as TableChanges;
      folder.tables.take(changes);
      if (changes.topics !== undefined) store.settleQueueTypes();
    } catch (thrown) {
      log.error({ reason: errorText(thrown) }, 'a change in the log cannot be applied');
    }
  }
}
