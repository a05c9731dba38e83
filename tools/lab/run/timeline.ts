import { appendFileSync } from 'node:fs';
import path from 'node:path';
import type { Timed, TimelineEvent } from '../judge/history/events.ts';
import { createLogEndRecorder, type LogEndRecorder, logEndsFile } from './log-ends.ts';

export type TimelineRecorder = (event: TimelineEvent) => void;

export interface Timeline {
  readonly note: TimelineRecorder;
  readonly events: readonly Timed[];
  /** Log ends change at every poll, so they are no events, and have a file of their own. */
  readonly noteLogEnd?: LogEndRecorder;
}

/** Creates a timeline that survives a crash of the runner: each line is in the file when `note` returns. */
export function createTimeline(file: string): Timeline {
  const events: Timed[] = [];
  const note = (event: TimelineEvent) => {
    const timed = { atMs: Date.now(), ...event };
    events.push(timed);
    appendFileSync(file, `${JSON.stringify(timed)}\n`);
  };
  return { note, events, noteLogEnd: createLogEndRecorder(path.join(path.dirname(file), logEndsFile)) };
}

/** Released versions wrote no `kind`. In their files, the kind is inferred from a characteristic field. */
const kindByField = {
  fault: 'fault',
  process: 'process',
  link: 'link',
  namesrv: 'route',
  controller: 'record',
  broker: 'claim',
  operator: 'request',
} as const;

export function parseStoredEvent(line: object): Timed {
  const [, kind] = Object.entries(kindByField).find(([field]) => field in line) ?? [];
  return { kind, ...line } as Timed;
}

export const discardEvent: TimelineRecorder = () => undefined;
