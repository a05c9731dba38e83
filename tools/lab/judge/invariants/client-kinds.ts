// Defines the kinds of client whose availability a failure table shows, and computes that availability from the events
// that the clients report.

/** The kinds of client. `title` is the heading of the kind's column in the failure table. */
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

export interface ClientAvailability {
  /** The state at the end of the observation. `impaired`: some messages get through, but with errors or long gaps. */
  readonly state: 'works' | 'impaired' | 'stopped';
  /** The longest time without a message. */
  readonly stoppedMs: number;
}

/**
 * The longest gap between messages that does not count as a pause. The clients handle a message every second, and retry
 * after 3 s.
 */
export const maxClientGapMs = 5_000;
/** The length of the final part of the observation from which a client's state is determined. */
export const clientStateWindowMs = 10_000;

/**
 * Computes a client's final state, and its longest outage since the fault.
 * @param events the client's events in time order, including those before the fault
 */
export function computeClientAvailability(
  events: readonly ClientEvent[],
  faultMs: number,
  endMs: number,
): ClientAvailability {
  const observed = events.filter(({ atMs }) => atMs <= endMs);
  const done = observed.filter(({ isDone }) => isDone);
  const longestGapSince = (startMs: number) => {
    const times = [startMs, ...done.map(({ atMs }) => atMs).filter((atMs) => atMs > startMs), endMs];
    return Math.max(...times.slice(1).map((atMs, i) => atMs - times[i]!));
  };
  const recentMs = Math.max(faultMs, endMs - clientStateWindowMs);
  const recent = observed.filter(({ atMs }) => atMs > recentMs);
  // A consumer that only receives old messages again makes no progress.
  const old = new Set(done.filter(({ atMs }) => atMs <= recentMs).map(({ key }) => key));
  const isSteady =
    recent.every(({ isDone }) => isDone) &&
    recent.some(({ key }) => !old.has(key)) &&
    longestGapSince(recentMs) <= maxClientGapMs;
  return {
    state: isSteady ? 'works' : recent.some(({ isDone }) => isDone) ? 'impaired' : 'stopped',
    stoppedMs: longestGapSince(faultMs),
  };
}

/**
 * Returns the keys that a consumer never received, although it had received a later key by `passedMs`. Keys are numbers
 * that count from 0. A message counts as received even if its acknowledgement failed.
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
