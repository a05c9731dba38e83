import { type Timed, endsProcess } from './events.ts';

/** A fault of a server or a link, from its start until it was cleared. */
export interface FaultPeriod {
  readonly servers: readonly string[];
  readonly fault: string | null;
  readonly fromMs: number;
  readonly untilMs: number;
  /** When the process of the server exited, for a fault that ends it. */
  readonly exitMs: number | null;
}

export function faultPeriods(history: readonly Timed[]): FaultPeriod[] {
  return history.flatMap((event, i): FaultPeriod[] => {
    const nextMs = (matches: (later: Timed) => boolean) =>
      history.find((one, j) => j > i && matches(one))?.atMs ?? Infinity;
    if (event.kind === 'link' && event.what !== 'healed') {
      const untilMs = nextMs((one) => one.kind === 'link' && one.link.join() === event.link.join());
      return [{ servers: event.link, fault: null, fromMs: event.atMs, untilMs, exitMs: null }];
    }
    if (event.kind !== 'fault' || event.what !== 'begins') return [];
    const { server, fault, atMs: fromMs } = event;
    const untilMs = nextMs(
      (one) => one.kind === 'fault' && one.what === 'mended' && one.server === server && one.fault === fault,
    );
    const isExit = (one: Timed) => one.kind === 'process' && one.process === server && one.isExit === true;
    return [{ servers: [server], fault, fromMs, untilMs, exitMs: endsProcess(fault) ? nextMs(isExit) : null }];
  });
}
