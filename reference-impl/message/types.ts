export interface IpEndpoint {
  /** 4 bytes for IPv4, 16 for IPv6. */
  readonly ip: Uint8Array;
  readonly port: number;
}

/** The bits of a record's `sysFlag` (`MessageSysFlag`). The encoder derives the two V6 bits from the hosts. */
export const SysFlag = {
  COMPRESSED: 0x1,
  MULTI_TAGS: 0x2,
  TRANSACTION_PREPARED: 0x4,
  TRANSACTION_COMMIT: 0x8,
  TRANSACTION_ROLLBACK: 0xc,
  BORN_HOST_V6: 0x10,
  STORE_HOST_V6: 0x20,
  /** The client must unpack the record into its messages. */
  NEED_UNWRAP: 0x40,
  /** The body holds several messages. Used by release 5 for topics with batch consume queues. */
  INNER_BATCH: 0x80,
} as const;

/** Whether a record gets a consume queue entry. Prepared and rollback records do not, and have queue offset 0. */
export function hasConsumeQueueEntry(sysFlag: number): boolean {
  const transaction = sysFlag & SysFlag.TRANSACTION_ROLLBACK;
  return transaction === 0 || transaction === SysFlag.TRANSACTION_COMMIT;
}

/** A message before the store has assigned its offsets. Times are in ms since the epoch. */
export interface MessageToStore {
  readonly topic: string;
  readonly queueId: number;
  readonly flag: number;
  readonly sysFlag: number;
  readonly bornTimestamp: number;
  readonly bornHost: IpEndpoint;
  readonly storeHost: IpEndpoint;
  readonly reconsumeTimes: number;
  /** For a commit record, the commit log offset of its half message. Otherwise 0. */
  readonly preparedTransactionOffset: number;
  /** The body as stored, which is compressed if `sysFlag` says so. */
  readonly body: Uint8Array;
  /**
   * The properties in their on-disk encoding (`name 0x01 value 0x02 …`). The store reads tags, keys and delay level
   * from them.
   */
  readonly properties: string;
}

/** A decoded commit log record. See `record.ts` for the byte layout. */
export interface StoredMessage extends MessageToStore {
  /** Size of the whole record in bytes. */
  readonly size: number;
  readonly magic: number;
  readonly bodyCrc: number;
  readonly queueOffset: number;
  readonly physicalOffset: number;
  readonly storeTimestamp: number;
}

/** Converts a record back to a message that can be stored again. The reference to a half message is cleared. */
export function toMessageToStore(record: StoredMessage): MessageToStore {
  const { topic, queueId, flag, sysFlag, bornTimestamp, bornHost, storeHost, reconsumeTimes, body, properties } =
    record;
  const sent = { topic, queueId, flag, sysFlag, bornTimestamp, bornHost, storeHost, reconsumeTimes, body, properties };
  return { ...sent, preparedTransactionOffset: 0 };
}
