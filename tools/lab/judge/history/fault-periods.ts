import { type TimedEvent, isProcessEndingFault } from './events.ts';

/** A fault of a server or a link, from its start until it was cleared. */
export interface FaultPeriod {
  readonly servers: readonly string[];
  readonly fault: string | null;
  readonly fromMs: number;
  readonly untilMs: number;
  /** The time at which the server's process exited, or null if the fault does not end the process. */
  readonly exitMs: number | null;
}

export function faultPeriods(history: readonly TimedEvent[]): FaultPeriod[] {
  return history.flatMap((event, i): FaultPeriod[] => {
    const nextMs = (matches: (later: TimedEvent) => boolean) =>
      history.find((later, j) => j > i && matches(later))?.atMs ?? Infinity;
    if (event.kind === 'link' && event.what !== 'healed') {
      const untilMs = nextMs((later) => later.kind === 'link' && later.link.join() === event.link.join());
      return [{ servers: event.link, fault: null, fromMs: event.atMs, untilMs, exitMs: null }];
    }
    if (event.kind !== 'fault' || event.what !== 'begins') return [];
    const { server, fault, atMs: fromMs } = event;
    const untilMs = nextMs(
      (later) => later.kind === 'fault' && later.what === 'mended' && later.server === server && later.fault === fault,
    );
    const isExit = (event: TimedEvent) => event.kind === 'process' && event.process === server && event.isExit === true;
    return [{ servers: [server], fault, fromMs, untilMs, exitMs: isProcessEndingFault(fault) ? nextMs(isExit) : null }];
  });
}
