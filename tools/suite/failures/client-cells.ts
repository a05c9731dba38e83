// The second table of a run with `--cluster`: what each failure does to each kind of stock client.
import { secondsText } from '../../base/text/units.ts';
import { allClientKinds, clientGapMs, type ClientKind, clientKinds } from '../../lab/judge/invariants/client-kinds.ts';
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

/** A skipped message may still arrive, and a client may still resume, so neither is a final result. */
export function isKnown({ state, afterwards }: ClientCell): boolean {
  return state !== 'unknown' && afterwards?.resumes === true && afterwards.skipped === 0;
}

export function isHarmed({ state }: ClientCell): boolean {
  return state === 'stopped' || state === 'impaired';
}

export function kindsIn(cells: readonly ClientCell[]): ClientKind[] {
  return allClientKinds.filter((kind) => cells.some((cell) => cell.kind === kind));
}

export function titlesOf(cells: readonly ClientCell[]): string {
  return kindsIn(cells)
    .map((kind) => clientKinds[kind].title)
    .join(', ');
}

export function cellText(cell: ClientCell | undefined): string {
  if (cell === undefined) return 'not run';
  const { state, stoppedMs, afterwards } = cell;
  const { lost = 0, skipped = 0, repeated = 0, resumes = true } = afterwards ?? {};
  const working = (stoppedMs ?? 0) > clientGapMs ? `pauses ${secondsText(stoppedMs!, 0)}` : 'goes on';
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
