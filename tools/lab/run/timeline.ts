import { appendFileSync } from 'node:fs';
import path from 'node:path';
import type { TimedEvent, TimelineEvent } from '../judge/history/events.ts';
import { createLogEndRecorder, type LogEndRecorder, logEndsFile } from './log-ends.ts';

export type TimelineRecorder = (event: TimelineEvent) => void;

export interface Timeline {
  readonly note: TimelineRecorder;
  readonly events: readonly TimedEvent[];
  /**
   * Records where a broker's log ends. Log ends change at every poll, so they are not timeline events, and go to a
   * separate file.
   */
  readonly noteLogEnd?: LogEndRecorder;
}

/** Creates a timeline that survives a crash of the runner: each line is in the file when `note` returns. */
export function createTimeline(file: string): Timeline {
  const events: TimedEvent[] = [];
  const note = (event: TimelineEvent) => {
    const timed = { atMs: Date.now(), ...event };
    events.push(timed);
    appendFileSync(file, `${JSON.stringify(timed)}\n`);
  };
  return { note, events, noteLogEnd: createLogEndRecorder(path.join(path.dirname(file), logEndsFile)) };
}

export const discardEvent: TimelineRecorder = () => undefined;
