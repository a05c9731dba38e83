// config/transactionMetrics, one line:
//   {"dataVersion":{…},"transactionCount":{"<real topic>":{"count":<open half messages>,"timeStamp":<last change>}}}
import type { Clock } from '../../base/clock.ts';
import { readDataVersion } from '../../remoting/bodies/data-version.ts';
import { fieldsOf, numberField } from '../../remoting/bodies/fields.ts';
import type { ConfigFile } from '../../base/config-file.ts';
import type { ConfigFolder } from '../config-files/config-folder.ts';
import type { TableVersion } from '../config-files/data-version.ts';

interface TopicCount {
  count: number;
  timeStamp: number;
}

/** Counts undecided half messages by real topic. Informational only. */
export class TransactionMetrics {
  readonly #clock: Clock;
  readonly #version: TableVersion;
  readonly #file: ConfigFile;
  readonly #counts = new Map<string, TopicCount>();

  /** Loads the counts from the file `transactionMetrics`. Throws STORE_CORRUPT. */
  constructor(folder: ConfigFolder, clock: Clock) {
    this.#clock = clock;
    this.#version = folder.newVersion();
    this.#file = folder.file('transactionMetrics');
    const stored = this.#file.load();
    const version = readDataVersion(stored?.dataVersion, 'new');
    if (version !== null) this.#version.assign(version);
    for (const [topic, value] of Object.entries(fieldsOf(stored?.transactionCount ?? {}, 'transactionCount'))) {
      const fields = fieldsOf(value, topic);
      this.#counts.set(topic, {
        count: numberField(fields, 'count', 0),
        timeStamp: numberField(fields, 'timeStamp', 0),
      });
    }
  }

  count(topic: string): number {
    return this.#counts.get(topic)?.count ?? 0;
  }

  add(topic: string, count: number): void {
    const timeStamp = this.#clock.nowMs();
    const known = this.#counts.get(topic);
    if (known === undefined) this.#counts.set(topic, { count, timeStamp });
    else Object.assign(known, { count: known.count + count, timeStamp });
    this.#version.next();
  }

  /** Resets the counts to the half messages that a new master found. */
  restart(open: Iterable<{ readonly realTopic: string }>): void {
    for (const topic of this.#counts.keys()) this.add(topic, -this.count(topic));
    for (const { realTopic } of open) this.add(realTopic, 1);
  }

  persist(): void {
    const transactionCount = Object.fromEntries(this.#counts);
    this.#file.save(JSON.stringify({ dataVersion: this.#version.fields('new'), transactionCount }));
  }
}
