import { existsSync, readFileSync } from 'node:fs';
import { hostHex, offsetMsgId } from '../../../../../reference-impl/message/ids.ts';
import { decodeRecords } from '../../../../../reference-impl/message/record.ts';
import { messageLedgerKey } from '../../../../lab/judge/history/contents.ts';
import { keysOf, physicalOffsetOf, type SendAttempt } from '../../../../lab/judge/history/ledger.ts';
import type { SurvivingCopy } from '../../../../lab/judge/history/reading.ts';
import { messageKinds } from '../../../../lab/traffic/workload/kinds.ts';
import { keysInDledgerLog, segmentFiles } from '../../../../lab/traffic/commit-log.ts';
import { decompressMessage, keyAndAlteration } from '../../../../lab/traffic/deliveries.ts';
import type { MessagesReading } from '../../../../lab/judge/history/messages-reading.ts';

export interface ReplicaFiles {
  readonly name: string;
  readonly logFolder: string;
  readonly dledgerFolder: string | undefined;
}

/** Observes the parts of the replicas' logs that no check has found equal yet. */
export class LogTails {
  /** The logs are equal below this offset. */
  fromOffset = 0;
  /** The records that were about to be truncated or to lose power. */
  readonly #endangered = new Map<string, ReturnType<typeof recordsOf>[number]>();
  /**
   * The key and `offsetMsgId` of each retry record that was at risk of being lost. The entries are keyed by the
   * record's `place`, in the order of discovery.
   */
  readonly #retries = new Map<string, readonly [string, string]>();

  /**
   * Returns the keys of the messages in a slave's log. Its last message can be incomplete, and then does not count as a
   * copy.
   */
  copyOf(slave: ReplicaFiles): SurvivingCopy {
    return {
      broker: slave.name,
      keys: keysOf(
        recordsOf(slave, this.fromOffset).filter(({ message }) => keyAndAlteration(message).altered === undefined),
      ),
    };
  }

  noteEndangered(replica: ReplicaFiles): void {
    const records = recordsOf(replica, this.fromOffset);
    for (const record of records) this.#endangered.set(record.place, record);
    this.noteRetries(replica, records);
  }

  /**
   * Records where retries are stored in a replica's log, which a consumer is never told. Only the delayed record is
   * noted, because the record in the retry topic is just a later copy of it.
   */
  noteRetries(replica: ReplicaFiles, records = recordsOf(replica, this.fromOffset)): void {
    for (const { key, place, offset, message } of records)
      if (message.reconsumeTimes > 0 && !message.topic.startsWith('%RETRY%'))
        this.#retries.set(place, [key, offsetMsgId(hostHex(message.storeHost), offset)]);
  }

  /**
   * Returns the messages that the master's log contains, and the messages for which it lacks a later record, such as
   * that of a due timer or a POP checkpoint.
   */
  compareWith(
    master: ReplicaFiles,
    sends: readonly SendAttempt[],
  ): Pick<MessagesReading, 'logKeys' | 'truncated' | 'retried' | 'erasedRetries'> {
    const kept = recordsOf(master, 0);
    const places = new Set([
      ...kept.map(({ place }) => place),
      ...sends.map((send) => `${send.key} ${physicalOffsetOf(send)}`),
    ]);
    const startOffset = filesOf(master)[0]?.startOffset ?? 0;
    const gone = [...this.#endangered.values()].filter(
      ({ place, offset }) => offset >= startOffset && !places.has(place),
    );
    const popped = new Set(gone.flatMap(({ poppedOffsets }) => poppedOffsets));
    const withoutCheckpoint = sends.filter(({ kind, queueOffset }) => kind === 'pop' && popped.has(queueOffset!));
    const truncated = keysOf([...gone, ...withoutCheckpoint]);
    if (master.dledgerFolder !== undefined) return { logKeys: keysInDledgerLog([master.dledgerFolder]), truncated };
    const retried = keysOf(kept.filter(({ message }) => message.reconsumeTimes > 0));
    const erasedRetries = new Map([...this.#retries.values()].filter(([key]) => !retried.has(key)));
    return { logKeys: keysOf(kept), truncated, retried, erasedRetries };
  }
}

/**
 * Whether the log of a stopped replica ends with a partly written message, in which the rest of the properties is
 * zeros.
 */
export function endsWithinMessage(replica: ReplicaFiles): boolean {
  // The last two files may be preallocated and empty.
  const records = filesOf(replica)
    .slice(-3)
    .flatMap(({ file }) => decodeRecords(readFileSync(file)));
  return records.at(-1)?.properties.endsWith('\0') ?? false;
}

function filesOf({ logFolder }: ReplicaFiles): ReturnType<typeof segmentFiles> {
  return existsSync(logFolder) ? segmentFiles(logFolder) : [];
}

/**
 * Returns the records of a replica's log from `fromOffset` on. Whole files are read, so some earlier records are
 * included too.
 */
function recordsOf(replica: ReplicaFiles, fromOffset: number) {
  return filesOf(replica)
    .filter(({ startOffset, size }) => startOffset + size > fromOffset)
    .flatMap(({ file }) => decodeRecords(readFileSync(file)).map(decompressMessage))
    .map((message) => {
      const key = messageLedgerKey(message);
      const offset = message.physicalOffset;
      return {
        key,
        offset,
        message,
        place: `${key || message.storeTimestamp} ${offset}`,
        poppedOffsets: key === '' ? poppedIn(message.body) : [],
      };
    });
}

/**
 * If `body` is a POP checkpoint, returns the offsets that it covers in the workload's POP queue. Otherwise returns an
 * empty array.
 */
function poppedIn(body: Uint8Array): number[] {
  const text = Buffer.from(body).toString();
  const [count, start] = [/"n":(\d+)/, /"so":(\d+)/].map((field) => Number(field.exec(text)?.[1] ?? 0));
  return text.includes(`"t":"${messageKinds.pop.topic}"`) ? Array.from({ length: count! }, (_, i) => start! + i) : [];
}
