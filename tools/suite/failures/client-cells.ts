// The second table of a run with `--cluster`: what each failure does to each kind of stock client.
import { secondsText } from '../../base/text/units.ts';
import {
  allClientKinds,
  maxClientGapMs,
  type ClientKind,
  clientKinds,
} from '../../lab/judge/invariants/client-kinds.ts';
import type { ClientOutage, Outage } from '../../lab/run/outage.ts';

export interface ClientCell extends Pick<ClientOutage, 'kind' | 'afterwards'> {
  readonly state: ClientOutage['state'] | 'unknown';
  readonly stoppedMs: number | null;
}

export function clientCells(kinds: readonly ClientKind[], outage: Outage | null): ClientCell[] {
  return kinds.map((kind) => {
    const measured = outage?.stockClients?.find((client) => client.kind === kind);
    if (measured !== undefined && !outage?.wasOverloaded) return measured;
    return { kind, state: 'unknown', stoppedMs: null, afterwards: measured?.afterwards };
  });
}

/**
 * Whether a cell's result is final. It is not if a message was skipped or the client has not resumed, because the
 * message may still arrive and the client may still resume.
 */
export function hasFinalClientResult({ state, afterwards }: ClientCell): boolean {
  return state !== 'unknown' && afterwards?.resumes === true && afterwards.skipped === 0;
}

export function isClientDisrupted({ state }: ClientCell): boolean {
  return state === 'stopped' || state === 'impaired';
}

export function clientKindsInCells(cells: readonly ClientCell[]): ClientKind[] {
  return allClientKinds.filter((kind) => cells.some((cell) => cell.kind === kind));
}

export function clientTitlesText(cells: readonly ClientCell[]): string {
  return clientKindsInCells(cells)
    .map((kind) => clientKinds[kind].title)
    .join(', ');
}

export function cellText(cell: ClientCell | undefined): string {
  if (cell === undefined) return 'not run';
  const { state, stoppedMs, afterwards } = cell;
  const { lost = 0, skipped = 0, repeated = 0, resumes = true } = afterwards ?? {};
  const working = (stoppedMs ?? 0) > maxClientGapMs ? `pauses ${secondsText(stoppedMs!, 0)}` : 'goes on';
  return [
    { works: working, impaired: 'IMPAIRED', stopped: 'STOPS', unknown: 'unknown' }[state],
    lost > 0 && `LOSES ${lost}`,
    skipped > 0 && `SKIPS ${skipped}`,
    repeated > 0 && `${repeated} twice`,
    !resumes && 'NOT BACK',
    afterwards === undefined && state !== 'unknown' && 'loss?',
  ]
    .filter((part) => part !== false)
    .join(', ');
}
