// config/timermetrics, and the response to GET_TIMER_METRICS, in one line:
//   {"dataVersion":{"counter":…,"stateVersion":…,"timestamp":…},"timingCount":{"TopicA":{"count":2,"timeStamp":…}}}
import type { Clock } from '../../../base/clock.ts';
import type { Disk } from '../../../base/disk.ts';
import { readDataVersion } from '../../../remoting/bodies/data-version.ts';
import { fieldsOf, numberField, parseFields } from '../../../remoting/bodies/fields.ts';
import { writeFastjson } from '../../../base/fastjson-writer.ts';
import { TableVersion } from '../../config-files/data-version.ts';

interface Count {
  count: number;
  /** The time of the last change, in ms. */
  timeStamp: number;
}

/**
 * Counts the pending timer messages by topic. The counts are only informational, because recalling a message that does
 * not exist makes them wrong.
 */
export class TimerMetrics {
  readonly version: TableVersion;
  readonly #counts = new Map<string, Count>();

  constructor(clock: Clock) {
    this.version = new TableVersion(clock);
  }

  add(topic: string, change: number, nowMs: number): void {
    const count = this.#counts.get(topic);
    if (count === undefined) this.#counts.set(topic, { count: change, timeStamp: nowMs });
    else {
      count.count += change;
      count.timeStamp = nowMs;
    }
    this.version.counter++;
    this.version.timestamp = nowMs;
  }

  text(): string {
    const timingCount = Object.fromEntries(this.#counts);
    return writeFastjson({ dataVersion: this.version.fields('new'), timingCount });
  }

  /** Replaces the counts with those from the file or the master. Throws BODY_MALFORMED. */
  replace(text: Buffer): void {
    const fields = parseFields(text, 'timer metrics');
    const counts = Object.entries(fieldsOf(fields.timingCount ?? {}, 'timingCount'));
    this.#counts.clear();
    for (const [topic, value] of counts) {
      const count = fieldsOf(value, topic);
      this.#counts.set(topic, { count: numberField(count, 'count', 0), timeStamp: numberField(count, 'timeStamp', 0) });
    }
    const version = readDataVersion(fields.dataVersion, 'new');
    if (version !== null) this.version.assign(version);
  }
}

/** Loads the counts, starting from zero if the file is unreadable. */
export function readTimerMetrics(disk: Disk, path: string, clock: Clock): TimerMetrics {
  const metrics = new TimerMetrics(clock);
  if (!disk.exists(path)) return metrics;
  try {
    metrics.replace(Buffer.from(disk.readText(path)));
  } catch {
    // The counts are informational, so losing them is harmless.
  }
  return metrics;
}
