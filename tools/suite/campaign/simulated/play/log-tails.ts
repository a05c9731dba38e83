import { existsSync, readFileSync } from 'node:fs';
import { hostHex, offsetMsgId } from '../../../../../reference-impl/message/ids.ts';
import { decodeRecords } from '../../../../../reference-impl/message/record.ts';
import { keyOf } from '../../../../lab/judge/history/contents.ts';
import { keysOf, physicalOffsetOf, type SendAttempt } from '../../../../lab/judge/history/ledger.ts';
import type { SurvivingCopy } from '../../../../lab/judge/history/reading.ts';
import { messageKinds } from '../../../../lab/traffic/workload/kinds.ts';
import { keysInDledgerLog, segmentFiles } from '../../../../lab/traffic/commit-log.ts';
import { inflated, servedOf } from '../../../../lab/traffic/deliveries.ts';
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
  /** The key and `offsetMsgId` of each retry that was in danger, by place and in the order of discovery. */
  readonly #retries = new Map<string, readonly [string, string]>();

  /** A slave's last message can be incomplete, and is no copy then. */
  copyOf(slave: ReplicaFiles): SurvivingCopy {
    return {
      broker: slave.name,
      keys: keysOf(recordsOf(slave, this.fromOffset).filter(({ message }) => servedOf(message).altered === undefined)),
    };
  }

  noteEndangered(replica: ReplicaFiles): void {
    const records = recordsOf(replica, this.fromOffset);
    for (const record of records) this.#endangered.set(record.place, record);
    this.noteRetries(replica, records);
  }

  /**
   * A consumer does not learn where its retry is stored. The record in the retry topic is only a later copy of the
   * delayed one.
   */
  noteRetries(replica: ReplicaFiles, records = recordsOf(replica, this.fromOffset)): void {
    for (const { key, place, offset, message } of records)
      if (message.reconsumeTimes > 0 && !message.topic.startsWith('%RETRY%'))
        this.#retries.set(place, [key, offsetMsgId(hostHex(message.storeHost), offset)]);
  }

  /**
   * What the master's log has, and for which messages it lacks a later record, such as a due timer's or a POP
   * checkpoint.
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

/** Whether a replica that is down has only the beginning of a message, with zeros for the rest of its properties. */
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

/** Reads whole files, and so also some records before the offset. */
function recordsOf(replica: ReplicaFiles, fromOffset: number) {
  return filesOf(replica)
    .filter(({ startOffset, size }) => startOffset + size > fromOffset)
    .flatMap(({ file }) => decodeRecords(readFileSync(file)).map(inflated))
    .map((message) => {
      const key = keyOf(message);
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

/** The offsets in the workload's POP queue that a checkpoint covers. Empty for any other record. */
function poppedIn(body: Uint8Array): number[] {
  const text = Buffer.from(body).toString();
  const [count, start] = [/"n":(\d+)/, /"so":(\d+)/].map((field) => Number(field.exec(text)?.[1] ?? 0));
  return text.includes(`"t":"${messageKinds.pop.topic}"`) ? Array.from({ length: count! }, (_, i) => start! + i) : [];
}
