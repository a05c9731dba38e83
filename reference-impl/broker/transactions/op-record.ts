import type { Release } from '../../base/release.ts';
import { OP_HALF_TOPIC } from '../../message/transaction-topics.ts';
import { encodeProperties, PropertyName } from '../../message/properties.ts';
import type { IpEndpoint, MessageToStore } from '../../message/types.ts';

// An op record lists the offsets in the half queue of messages that are committed or rolled back. Its body looks like
// `24` in release 4.9, and like `6,7,11,` in release 5.

/** The most offsets per record. Release 5 limits the body to 4096 bytes. */
const offsetsMax = { old: 1, new: 200 } as const;

/** Builds the op records that mark the half messages at `queueOffsets` as decided, in the release's format. */
export function buildOpRecords(
  queueOffsets: readonly number[],
  release: Release,
  host: IpEndpoint,
  nowMs: number,
): MessageToStore[] {
  const properties: [string, string][] = [
    [PropertyName.WAIT, 'true'],
    [PropertyName.TAGS, 'd'],
  ];
  const records: MessageToStore[] = [];
  for (let from = 0; from < queueOffsets.length; from += offsetsMax[release]) {
    const offsets = queueOffsets.slice(from, from + offsetsMax[release]);
    records.push({
      topic: OP_HALF_TOPIC,
      queueId: 0,
      flag: 0,
      sysFlag: 0,
      bornTimestamp: nowMs,
      bornHost: host,
      storeHost: host,
      reconsumeTimes: 0,
      preparedTransactionOffset: 0,
      body: Buffer.from(release === 'old' ? String(offsets[0]) : offsets.map((offset) => `${offset},`).join('')),
      properties: encodeProperties(properties, release),
    });
  }
  return records;
}

/** Parses the offsets from an op record of either release. */
export function parseOpRecordOffsets(body: Uint8Array): number[] {
  const texts = Buffer.from(body).toString('latin1').split(',');
  return texts.map((text) => Number.parseInt(text, 10)).filter((offset) => offset >= 0);
}
