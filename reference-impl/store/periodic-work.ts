import { type Clock, everyConfiguredPeriod, type Timer } from '../base/clock.ts';
import type { Flusher } from './commit-log/flusher.ts';
import type { Checkpointer } from './recovery/checkpointer.ts';
import type { StoreOptions } from './types.ts';

const checkpointIntervalMs = 60_000;

/** Starts the timers that periodically write a store's consume queues, take its checkpoint and flush its commit log. */
export function startPeriodicWork(
  clock: Clock,
  options: StoreOptions,
  flusher: Flusher,
  checkpointer: Checkpointer,
  writeQueues: () => void,
): Timer[] {
  return [
    everyConfiguredPeriod(clock, () => options.flushIntervalConsumeQueue, writeQueues),
    clock.every(checkpointIntervalMs, () => checkpointer.start()),
    everyConfiguredPeriod(
      clock,
      () => options.flushIntervalCommitLog,
      () => flusher.startIfDue(options, clock.nowMs()),
    ),
  ];
}
