import {
  isProcessFault,
  type TimedEvent,
  type ControllerRecordEvent,
  type FaultEvent,
  type LinkEvent,
  type ProcessEvent,
} from '../judge/history/events.ts';

export interface MasterSwitch {
  readonly group: string;
  readonly from: string;
  readonly to: string;
  readonly masterEpoch: number;
  readonly atMs: number;
}

/**
 * Finds the failovers of a group that the lab did not cause. A failover is explained by an operator's request, or by a
 * fault of the master, its links or a server outside the group, if that fault is still active or came after the
 * previous failover.
 * @param history the cluster's events, in order
 */
export function unexpectedFailovers(history: readonly TimedEvent[], group: string): MasterSwitch[] {
  const lasting = new Set<string>();
  const found: MasterSwitch[] = [];
  let master: ControllerRecordEvent | null = null;
  let isExplained = false;
  for (const event of history) {
    if (event.kind === 'process' || event.kind === 'link' || event.kind === 'fault') {
      const fault = eventFaultEffect(event);
      if (fault.lasts) lasting.add(fault.place);
      else lasting.delete(fault.place);
      isExplained ||= canExplainFailover(event, master?.master ?? null, group);
    } else if (event.kind === 'request') isExplained ||= event.group === group;
    else if (event.kind === 'record' && event.group === group && event.master !== null) {
      if (master !== null && event.masterEpoch <= master.masterEpoch) continue;
      const { master: to, masterEpoch, atMs } = event;
      const from = master?.master ?? null;
      if (from !== null && from !== to && to !== null && !isExplained)
        found.push({ group, from, to, masterEpoch, atMs });
      if (from !== to) isExplained = lasting.size > 0;
      master = event;
    }
  }
  return found;
}

/**
 * Returns `place`, a key for the server, process or link that an event affects, and `lasts`, which is true if the
 * effect continues until the next event with the same key.
 */
export function eventFaultEffect(event: FaultEvent | ProcessEvent | LinkEvent): {
  readonly place: string;
  readonly lasts: boolean;
} {
  if (event.kind === 'fault')
    return { place: `${event.server} ${event.fault}`, lasts: event.what === 'begins' && !isProcessFault(event) };
  if (event.kind === 'process') return { place: event.process, lasts: event.what === 'SIGSTOP' };
  return { place: event.link.join(' '), lasts: event.what !== 'healed' };
}

function canExplainFailover(
  event: FaultEvent | ProcessEvent | LinkEvent,
  master: string | null,
  group: string,
): boolean {
  const isOther = (name: string) => name !== master && name.startsWith(`${group}-`);
  if (event.kind === 'fault') return !isOther(event.server);
  return event.kind === 'process'
    ? !isOther(event.process)
    : event.link.includes(master ?? '') || !event.link.some(isOther);
}
