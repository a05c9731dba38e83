import type { TimedEvent } from '../judge/history/events.ts';
import { roleFromProcessName } from '../settings/overridden-settings.ts';

/**
 * Returns the master that was listed last, if a NameServer has started since and nothing else has happened that could
 * have replaced it. Otherwise null.
 */
export function masterForgottenByRestart(history: readonly TimedEvent[], group: string): string | null {
  const listedAt = history.findLastIndex(
    (event) => event.kind === 'route' && event.group === group && event.master !== null,
  );
  const listing = history[listedAt];
  if (listing?.kind !== 'route') return null;
  const later = history.slice(listedAt + 1).filter(({ kind }) => kind !== 'route');
  const isOfNamesrv = (event: TimedEvent) =>
    (event.kind === 'process' && roleFromProcessName(event.process) === 'namesrv') ||
    (event.kind === 'fault' && roleFromProcessName(event.server) === 'namesrv');
  const hasStarted = later.some((event) => event.kind === 'process' && event.what === 'serves');
  return hasStarted && later.every(isOfNamesrv) ? listing.master : null;
}
