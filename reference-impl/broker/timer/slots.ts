// The wheel has one slot per period of `timerPrecisionMs`. A slot is identified by its start time, and delivered when
// its period ends. At the default precision, the wheel spans 14 days.

/** The number of slots, which is independent of the precision. */
export const wheelSlotCount = 1_209_600;
const periodsMs = [1000, 500, 200, 100];
/** The margin of slots that Apache RocketMQ keeps free when it limits the roll window. */
const slotsApart = 60;

/** Rounds the configured precision down to one of the four supported values, with a minimum of 100 ms. */
export function effectivePrecisionMs(timerPrecisionMs: number): number {
  return periodsMs.find((periodMs) => timerPrecisionMs >= periodMs) ?? 100;
}

/** How many slots ahead a message can be placed. */
export function rollWindowSlots(timerRollWindowSlot: number): number {
  const slotsMax = wheelSlotCount / 2 - slotsApart;
  return timerRollWindowSlot > slotsMax || timerRollWindowSlot < 2 ? slotsMax : timerRollWindowSlot;
}

export function slotStartMs(timeMs: number, precisionMs: number): number {
  return Math.floor(timeMs / precisionMs) * precisionMs;
}

export interface SlotPlacement {
  readonly slotMs: number;
  /** Whether the message is due later than this slot, and must be enqueued again when the slot is delivered. */
  readonly rolls: boolean;
}

/**
 * Chooses the slot for a message that is due at `outMs`. A message that is due beyond the window must be rolled
 * (enqueued again), so it gets a slot that leaves enough time for another round.
 * @param nowMs the time of the current slot
 */
export function slotPlacementOf(outMs: number, nowMs: number, windowSlots: number, precisionMs: number): SlotPlacement {
  const beyondMs = outMs - nowMs - windowSlots * precisionMs;
  if (beyondMs < 0) return { slotMs: slotStartMs(outMs, precisionMs), rolls: false };
  const isClose = beyondMs < Math.floor(windowSlots / 3) * precisionMs;
  const aheadSlots = isClose ? Math.floor(windowSlots / 2) : windowSlots;
  return { slotMs: nowMs + aheadSlots * precisionMs, rolls: true };
}
