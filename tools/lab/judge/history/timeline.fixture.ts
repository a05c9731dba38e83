import type { TimedEvent } from './events.ts';

export const first = 'broker-a-0';
export const second = 'broker-a-1';
export const allAck = { allAckInSyncStateSet: true };
export const unclean = { enableElectUncleanMaster: true };

export const record = (atMs: number, master: string | null, masterEpoch: number, ...inSync: string[]): TimedEvent => {
  return {
    kind: 'record',
    controller: 'controller-0',
    group: 'broker-a',
    master,
    masterEpoch,
    syncStateSetEpoch: 1,
    inSync,
    atMs,
  };
};
export const begins = record(0, first, 1, first, second);
export const failover = record(102_000, second, 2, second);

/** The events of a 5 s fault. If it kills the process, that exits after 0.5 s and restarts after 4 s. */
export function fault(server: string, name: string, atMs = 100_000): TimedEvent[] {
  const process: TimedEvent[] = [
    { kind: 'process', process: server, what: 'ended, SIGKILL', isExit: true, atMs: atMs + 500 },
    { kind: 'process', process: server, what: 'started', atMs: atMs + 4_000 },
  ];
  return [
    { kind: 'fault', server, fault: name, what: 'begins', atMs },
    ...(['killed', 'power-loss'].includes(name) ? process : []),
    { kind: 'fault', server, fault: name, what: 'mended', atMs: atMs + 5_000 },
  ];
}
