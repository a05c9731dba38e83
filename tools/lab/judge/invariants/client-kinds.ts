// The kinds of client whose availability a failure table shows, and how it is computed from what they report.

/** `title` heads the kind's column. */
export const clientKinds = {
  producer: { title: 'Producer', sends: true },
  pull: { title: 'Pull', sends: false },
  ordered: { title: 'Ordered', sends: false },
  pop: { title: 'POP', sends: false },
  timer: { title: 'Timer', sends: false },
  'grpc-producer': { title: 'gRPC producer', sends: true },
  'grpc-consumer': { title: 'gRPC consumer', sends: false },
  proxied: { title: 'Proxied pull', sends: false },
} as const;

export type ClientKind = keyof typeof clientKinds;

export const allClientKinds = Object.keys(clientKinds) as ClientKind[];
export const proxyClientKinds: readonly ClientKind[] = ['grpc-producer', 'grpc-consumer', 'proxied'];

/** A send or a delivery. `isDone` is false if the client reported an error. */
export interface ClientEvent {
  readonly key: string;
  readonly atMs: number;
  readonly isDone: boolean;
}

export interface ClientRecord {
  /** The state at the end of the observation. `impaired`: some messages get through, but with errors or long gaps. */
  readonly state: 'works' | 'impaired' | 'stopped';
  /** The longest time without a message. */
  readonly stoppedMs: number;
}

/** The clients handle a message every second, and retry after 3 s. A longer gap than this is a pause. */
export const clientGapMs = 5_000;
/** The state is that of this last part of the observation. */
export const clientSteadyMs = 10_000;

/** @param events in the order of their times, including those before the fault */
export function clientRecord(events: readonly ClientEvent[], faultMs: number, endMs: number): ClientRecord {
  const observed = events.filter(({ atMs }) => atMs <= endMs);
  const done = observed.filter(({ isDone }) => isDone);
  const longestGapSince = (startMs: number) => {
    const times = [startMs, ...done.map(({ atMs }) => atMs).filter((atMs) => atMs > startMs), endMs];
    return Math.max(...times.slice(1).map((atMs, i) => atMs - times[i]!));
  };
  const recentMs = Math.max(faultMs, endMs - clientSteadyMs);
  const recent = observed.filter(({ atMs }) => atMs > recentMs);
  // A consumer that only receives old messages again makes no progress.
  const old = new Set(done.filter(({ atMs }) => atMs <= recentMs).map(({ key }) => key));
  const isSteady =
    recent.every(({ isDone }) => isDone) &&
    recent.some(({ key }) => !old.has(key)) &&
    longestGapSince(recentMs) <= clientGapMs;
  return {
    state: isSteady ? 'works' : recent.some(({ isDone }) => isDone) ? 'impaired' : 'stopped',
    stoppedMs: longestGapSince(faultMs),
  };
}

/**
 * The keys that a consumer lacks, although it had a later one by `passedMs`. Its keys count from 0, and it has received
 * the messages whose acknowledgement failed.
 */
export function skippedKeys(events: readonly ClientEvent[], passedMs = Infinity): string[] {
  const received = new Set(events.map(({ key }) => key));
  const passed = events.filter(({ atMs }) => atMs <= passedMs).map(({ key }) => Number(key) || 0);
  return Array.from({ length: Math.max(0, ...passed) }, (_, n) => String(n)).filter((key) => !received.has(key));
}

export function repeatedCount(events: readonly ClientEvent[]): number {
  const keys = events.filter(({ isDone }) => isDone).map(({ key }) => key);
  return keys.length - new Set(keys).size;
}
