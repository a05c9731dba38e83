// The planted defects in a broker's role handling; see base/defect.ts. If no defect is enabled, the flags are false and
// the methods do nothing.
import type { LabDefect } from '../../base/defect.ts';
import { systemClock, type Timer } from '../../base/clock.ts';
import { dataViewOf } from '../../base/bytes.ts';
import { bodyLengthPosition, propertiesLengthPosition, recordFieldPositions } from '../../message/record.ts';
import type { MessageStore } from '../../store/types.ts';

export interface RoleDefects {
  /** A fixed-role slave promotes itself when its master is gone. */
  readonly promotesItself: boolean;
  /** A controller-mode broker registers with NameServers before it has a role. */
  readonly registersWithoutController: boolean;
  /** Runs before a new master serves. */
  beforeMaster(store: MessageStore): void;
  /** Runs before replication starts, if the broker's first role is slave. */
  beforeFirstSlave(store: MessageStore): void;
}

/**
 * How many records at the end of the log a defect destroys. This is more than a client has in flight, so some of those
 * records have been acknowledged.
 */
const recordsDropped = 64;
const nothing = () => {};

export function roleDefects(defect: LabDefect | null): RoleDefects {
  return {
    promotesItself: defect === 'OLD_BROKER_SWITCHES',
    registersWithoutController: defect === 'REGISTERS_WITHOUT_CONTROLLER',
    beforeMaster: defect === 'DROPS_TAIL_AT_SWITCH' ? dropTail : nothing,
    beforeFirstSlave: defect === 'FORGETS_TAIL_AT_RESTART' ? forgetTail : nothing,
  };
}

/** Calls `promote` once a previously connected master has been gone for `goneMs`. */
export function promoteWhenMasterGone(connected: () => boolean, goneMs: number, promote: () => void): Timer {
  let lostMs: number | null = null;
  let seen = false;
  const timer = systemClock.every(Math.max(10, goneMs / 10), () => {
    seen ||= connected();
    if (connected() || !seen) lostMs = null;
    else if (lostMs === null) lostMs = Date.now();
    else if (Date.now() - lostMs > goneMs) {
      timer.cancel();
      promote();
    }
  });
  return timer;
}

function dropTail(store: MessageStore): void {
  const [cut] = lastRecords(store);
  if (cut !== undefined) store.truncateTo(cut);
}

/**
 * Zeroes the bodies and properties of the last records, as if unflushed pages were lost. The headers stay intact, so
 * offsets, queues and epochs look normal and replication continues.
 */
function forgetTail(store: MessageStore): void {
  const end = store.writtenOffset;
  const starts = lastRecords(store);
  const [from] = starts;
  if (from === undefined) return;
  const tail = Buffer.from(store.readRaw(from, end - from)!);
  const view = dataViewOf(tail);
  for (const [i, start] of starts.entries()) {
    const at = start - from;
    const size = (starts[i + 1] ?? end) - start;
    const bodyAt = at + bodyLengthPosition(view.getInt32(at + recordFieldPositions.sysFlag)) + 4;
    tail.fill(0, bodyAt, bodyAt + view.getInt32(bodyAt - 4));
    tail.fill(0, propertiesLengthPosition(view, at, size) + 2, at + size);
  }
  store.truncateTo(from);
  store.appendRaw(from, tail);
}

/** The start offsets of the last records, found by walking the newest segment by record size. */
function lastRecords(store: MessageStore): readonly number[] {
  const end = store.writtenOffset;
  const starts: number[] = [];
  for (let at = end - (end % store.segmentSize); at < end;) {
    const head = store.readRaw(at, 4);
    if (head === null || head.length < 4 || head.readInt32BE(0) <= 0) break;
    starts.push(at);
    at += head.readInt32BE(0);
  }
  return starts.slice(-recordsDropped);
}
