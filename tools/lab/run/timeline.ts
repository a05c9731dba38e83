import { appendFileSync } from 'node:fs';

/** Something that the lab did or saw: one line of `timeline.ndjson`, with `atMs` in front. */
export type TimelineEvent =
  | FaultEvent
  | ProcessEvent
  | LinkEvent
  | RouteEvent
  | RecordEvent
  | ClaimEvent
  | RequestEvent;

/** The lab is about to do something to a server, or has ended that: the name of a row in its table of faults. */
export interface FaultEvent {
  readonly kind: 'fault';
  readonly server: string;
  readonly fault: string;
  readonly what: 'begins' | 'mended';
}

const ofProcesses: ReadonlySet<string> = new Set(['killed', 'terminated', 'paused', 'power-loss']);

/** Whether a server may be started or resumed after it by anybody: its process tells when the fault is over. */
export function isOfProcess({ fault }: Pick<FaultEvent, 'fault'>): boolean {
  return ofProcesses.has(fault);
}

/** `started`, `serves`, a signal, or `ended, exit code 0`. */
export interface ProcessEvent {
  readonly kind: 'process';
  readonly process: string;
  readonly what: string;
  readonly isExit?: true;
}

/** `refused`, `blackholed`, `frozen`, `slowed`, `sliced` or `healed`; names of the connecting server and its destination. */
export interface LinkEvent {
  readonly kind: 'link';
  readonly link: readonly [from: string, to: string];
  readonly what: string;
}

/** A NameServer now lists these brokers of a group, by name. */
export interface RouteEvent {
  readonly kind: 'route';
  readonly namesrv: string;
  readonly group: string;
  readonly master: string | null;
  readonly slaves: readonly string[];
}

/** A controller that leads now has this on record of a group; brokers by name. */
export interface RecordEvent {
  readonly kind: 'record';
  readonly controller: string;
  readonly group: string;
  readonly master: string | null;
  readonly masterEpoch: number;
  readonly syncStateSetEpoch: number;
  readonly inSync: readonly string[];
  /** Controller broker id of each replica on record. */
  readonly ids?: Readonly<Record<string, number>>;
}

/** A broker now takes itself for the master of its group, for that epoch. */
export interface ClaimEvent {
  readonly kind: 'claim';
  readonly broker: string;
  readonly group: string;
  readonly masterEpoch: number;
}

/** The lab asked a server for something that changes roles, as an operator does: `electMaster`. */
export interface RequestEvent {
  readonly kind: 'request';
  readonly operator: string;
  readonly group: string;
}

export type Timed<E extends TimelineEvent = TimelineEvent> = E & { readonly atMs: number };

export type Note = (event: TimelineEvent) => void;

/** Everything that the lab did and saw, in order. */
export interface Timeline {
  readonly note: Note;
  readonly events: readonly Timed[];
}

/** A timeline that survives a crash of the runner: every line is in the file when `note` returns. */
export function timelineIn(file: string): Timeline {
  const events: Timed[] = [];
  const note = (event: TimelineEvent) => {
    const timed = { atMs: Date.now(), ...event };
    events.push(timed);
    appendFileSync(file, `${JSON.stringify(timed)}\n`);
  };
  return { note, events };
}

/** Released versions wrote no `kind`. In their files, one field tells the kind. */
const kindByField = {
  fault: 'fault',
  process: 'process',
  link: 'link',
  namesrv: 'route',
  controller: 'record',
  broker: 'claim',
  operator: 'request',
} as const;

/** An event from a parsed line of `timeline.ndjson` of any version. */
export function storedEvent(line: object): Timed {
  const [, kind] = Object.entries(kindByField).find(([field]) => field in line) ?? [];
  return { kind, ...line } as Timed;
}

export const unnoted: Note = () => undefined;
