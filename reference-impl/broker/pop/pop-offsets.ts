import { decodeRecord } from '../../message/record.ts';
import { REVIVE_TOPIC_PREFIX, WHEEL_TOPIC } from '../../message/pending/timer-messages.ts';
import { PropertyName, findProperty, propertyPattern } from '../../message/properties.ts';
import type { MessageStore } from '../../store/types.ts';
import type { OffsetTable } from '../offsets/offset-table.ts';
import { type CheckPoint, CheckPointTag, readCheckPoint } from './check-point.ts';

/**
 * An internal consumer group whose offset in the timer topic is a marker: the consumer offsets already reflect all
 * checkpoints before it. Because the marker is an ordinary consumer offset, it is saved and replicated together with
 * the others.
 */
export const CHECKPOINT_MARKER_GROUP = 'CID_RMQ_SYS_POP_HANDED_OUT';

/** The assumed maximum age, in ms, of consumer offsets loaded from disk or copied from an Apache master. */
const offsetTableAgeMaxMs = 120_000;
/** The number of records that one step of `takeOver` reads. */
const stepMax = 4096;
const batchMax = 32;

const tags = propertyPattern(PropertyName.TAGS);
const realTopic = propertyPattern(PropertyName.REAL_TOPIC);
const rolled = propertyPattern('TIMER_ROLL_TIMES');

export interface PopOffsetsOptions {
  readonly store: Pick<
    MessageStore,
    | 'deletionOffset'
    | 'getMessages'
    | 'maxOffsetInQueue'
    | 'storeTimestampAt'
    | 'offsetByTime'
    | 'confirmOffset'
    | 'maxPhyOffset'
  >;
  readonly offsets: Pick<OffsetTable, 'query' | 'commit' | 'hasReset'>;
}

interface Position {
  next: number;
}

interface Move {
  readonly group: string;
  readonly topic: string;
  readonly queueId: number;
  readonly next: number;
  readonly position: Position;
  /** The log offset that must be confirmed before this move is committed, or 0 if the move has no checkpoint. */
  readonly endOffset: number;
  /** The checkpoint's offset in the timer topic, or -1 if there is none. */
  readonly timerOffset: number;
}

/**
 * Tracks how far each group has popped each queue. The consumer offset advances only once the checkpoint is confirmed,
 * because a slave can copy the offsets before it has the log. A new master would then skip messages for which it has no
 * checkpoint, and they would be lost.
 */
export class PopOffsets {
  readonly #options: PopOffsetsOptions;
  /** Pop positions that are ahead of the committed offsets. */
  readonly #ahead = new Map<string, Position>();
  #waiting: Move[] = [];
  /** The next timer topic offset that `takeOver` replays, or null once it is complete. */
  #takeOverFrom: number | null = 0;
  /** The end of the log when this broker became master, or null while it is not the master. */
  #takeOverEnd: number | null = null;

  constructor(options: PopOffsetsOptions) {
    this.#options = options;
  }

  get isTakenOver(): boolean {
    return this.#takeOverEnd !== null && this.#takeOverFrom === null;
  }

  /** The next offset to deliver, or -1 if the group has none for this queue. */
  next(group: string, topic: string, queueId: number): number {
    const committed = this.#options.offsets.query(group, topic, queueId);
    if (this.#ahead.size === 0) return committed;
    return Math.max(committed, this.#ahead.get(idOf(group, topic, queueId))?.next ?? -1);
  }

  /**
   * Advances the pop position to `next`.
   * @param checkPoint the checkpoint's location, or null if messages were only skipped
   */
  move(
    group: string,
    topic: string,
    queueId: number,
    next: number,
    checkPoint: { readonly endOffset: number; readonly queueOffset: number } | null,
  ): void {
    const id = idOf(group, topic, queueId);
    const position = this.#ahead.get(id) ?? { next };
    position.next = next;
    this.#ahead.set(id, position);
    const { endOffset, queueOffset: timerOffset } = checkPoint ?? { endOffset: 0, queueOffset: -1 };
    this.#waiting.push({ group, topic, queueId, next, position, endOffset, timerOffset });
  }

  /** Discards the pop position, after an offset reset. */
  reset(group: string, topic: string, queueId: number): void {
    this.#ahead.delete(idOf(group, topic, queueId));
  }

  /** Commits the consumer offsets whose checkpoints are confirmed. */
  settle(): void {
    if (this.#waiting.length === 0) return;
    const { store, offsets } = this.#options;
    const { confirmOffset } = store;
    const late = this.#waiting.findIndex(({ endOffset }) => endOffset > confirmOffset);
    for (const move of this.#waiting.splice(0, late === -1 ? this.#waiting.length : late)) {
      const { group, topic, queueId, next, position, timerOffset } = move;
      const id = idOf(group, topic, queueId);
      if (timerOffset >= 0) offsets.commit(CHECKPOINT_MARKER_GROUP, WHEEL_TOPIC, 0, timerOffset + 1);
      if (this.#ahead.get(id) !== position) continue;
      const isDeleted = move.endOffset > 0 && move.endOffset <= store.deletionOffset(topic);
      if (!isDeleted && !offsets.hasReset(group, topic, queueId)) offsets.commit(group, topic, queueId, next);
      if (position.next === next) this.#ahead.delete(id);
    }
  }

  /** Discards all state on a role change. `takeOver` rebuilds it from the log. */
  leave(): void {
    this.#ahead.clear();
    this.#waiting = [];
    this.#takeOverEnd = null;
  }

  /**
   * Called on a new master. Advances the consumer offsets past the checkpoints in the log that they do not yet reflect.
   * Returns false while records remain to be read or confirmed; nothing may be popped until it returns true.
   */
  takeOver(): boolean {
    const { store } = this.#options;
    if (this.#takeOverEnd === null) {
      this.#takeOverEnd = store.maxPhyOffset;
      this.#takeOverFrom = this.#firstCheckPointToReplay();
    }
    if (this.#takeOverFrom === null) return true;
    const isWhole = store.confirmOffset >= this.#takeOverEnd;
    const end = store.maxOffsetInQueue(WHEEL_TOPIC, 0);
    for (let read = 0; this.#takeOverFrom < end; read += batchMax) {
      if (read >= stepMax) return false;
      const { records, nextBeginOffset } = store.getMessages(WHEEL_TOPIC, 0, this.#takeOverFrom, batchMax, null);
      for (const record of records) this.#replayRecord(record);
      if (nextBeginOffset <= this.#takeOverFrom) break;
      this.#takeOverFrom = nextBeginOffset;
    }
    if (isWhole) this.#takeOverFrom = null;
    return isWhole;
  }

  /**
   * Returns the timer topic offset from which to replay checkpoints. This is the saved marker, but no more than
   * `offsetTableAgeMaxMs` before the last record, because Apache brokers keep no marker.
   */
  #firstCheckPointToReplay(): number {
    const { store, offsets } = this.#options;
    const end = store.maxOffsetInQueue(WHEEL_TOPIC, 0);
    const lastMs = store.storeTimestampAt(WHEEL_TOPIC, 0, end - 1);
    if (lastMs < 0) return end;
    const oldest = store.offsetByTime(WHEEL_TOPIC, 0, lastMs - offsetTableAgeMaxMs, 'LOWER');
    return Math.max(oldest, offsets.query(CHECKPOINT_MARKER_GROUP, WHEEL_TOPIC, 0));
  }

  #replayRecord(record: Buffer): void {
    const { properties, body, physicalOffset } = decodeRecord(record);
    const isCheckPoint =
      findProperty(properties, tags) === CheckPointTag.CHECK_POINT &&
      findProperty(properties, realTopic)?.startsWith(REVIVE_TOPIC_PREFIX) === true &&
      findProperty(properties, rolled) === undefined;
    const checkPoint = isCheckPoint ? readCheckPoint(body, '') : null;
    if (checkPoint === null || physicalOffset < this.#options.store.deletionOffset(checkPoint.topic)) return;
    this.#advancePast(checkPoint);
  }

  #advancePast({ group, topic, queueId, offsets: handedOut }: CheckPoint): void {
    const { offsets } = this.#options;
    const next = (handedOut.at(-1) ?? -1) + 1;
    if (next > offsets.query(group, topic, queueId)) offsets.commit(group, topic, queueId, next);
  }
}

function idOf(group: string, topic: string, queueId: number): string {
  return `${topic}@${group}@${queueId}`;
}

/**
 * Resets the checkpoint marker. Call this before merging a master's offsets, because those can be older than this
 * broker's marker and contain no marker themselves.
 */
export function resetCheckpointMarker(offsets: PopOffsetsOptions['offsets']): void {
  if (offsets.query(CHECKPOINT_MARKER_GROUP, WHEEL_TOPIC, 0) > 0)
    offsets.commit(CHECKPOINT_MARKER_GROUP, WHEEL_TOPIC, 0, 0);
}
