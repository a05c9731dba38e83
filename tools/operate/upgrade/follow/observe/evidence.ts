// Infers from a running server's release and settings which steps were run before it started.
import type { ServerSnapshot } from '../../../../model/cluster/snapshot.ts';
import { isFrozen, type StoredStep, switchesRelease, storedEffects } from './expected-state.ts';
import type { Restart, Track } from '../outline.ts';
import type { Position } from './position.ts';

/**
 * How a running server relates to a planned start.
 * - `before`: it runs as it did before the stop.
 * - `after`: it runs with the planned changes.
 * - `mixed`: it runs with only some of them.
 * - `unknown`: the changes do not show, as in a restart on the same release.
 */
export type Verdict = 'before' | 'after' | 'mixed' | 'unknown';

export function verdictOn(track: Track, restart: Restart, server: ServerSnapshot, position: Position): Verdict {
  const { work, stop, start } = restart;
  const isFinal = (step: StoredStep) => position.hasRun(step, track.name) && position.isIrreversible(step);
  const before = stop === null || [stop, ...work].some(isFinal) ? 'mixed' : 'before';
  const earlier = releasesOf(track).slice(0, track.restarts.indexOf(restart) + 1);
  if (server.release !== null && server.release !== restart.release && earlier.includes(server.release))
    return work.some((step) => hasLostSetting(step, server)) ? 'mixed' : before;
  if (work.some((step) => evidenceOf(step, track, server) === null && position.isMissed(step, track.name)))
    return work.some((step) => position.hasRun(step, track.name)) ? 'mixed' : before;
  const evidence = new Set(work.map((step) => evidenceOf(step, track, server)));
  if (!evidence.has(false) || start.number <= position.accepted) return evidence.has(true) ? 'after' : 'unknown';
  return evidence.has(true) || !(server.release === null || earlier.includes(server.release)) ? 'mixed' : before;
}

/** Whether a running server shows that a step is in effect; null if it cannot show that. */
export function evidenceOf(step: StoredStep, track: Track, { release, settings }: ServerSnapshot): boolean | null {
  if (!canShow(step, track)) return null;
  if (switchesRelease(step)) {
    const since = track.restarts.filter(({ start }) => start.number > step.number);
    return release === null ? null : since.some((restart) => restart.release === release);
  }
  if (settings === null) return null;
  // A server reports a key that its release does not know only if the file has it.
  const reported = step.settings!.filter(({ server, key }) => server === track.name && settings.has(key));
  return reported.length > 0 && reported.every(({ key, value }) => isSame(settings.get(key), value));
}

/**
 * Returns the first edit that is already in effect on a running server, although it is planned for a later restart than
 * `start`.
 */
export function earlyEdit(track: Track, start: StoredStep, server: ServerSnapshot): StoredStep | undefined {
  return track.restarts
    .flatMap((restart) => (restart.start.number > start.number ? restart.work : []))
    .find(
      (step) =>
        (storedEffects(step).files === 'sets' && evidenceOf(step, track, server) === true) ||
        hasLostSetting(step, server),
    );
}

/**
 * Whether a restart may be undetectable. Apache's controllers report no release, and only brokers are asked for their
 * settings.
 */
export function leavesNoTrace(track: Track, { work }: Restart): boolean {
  const shows = (step: StoredStep) =>
    canShow(step, track) && (track.role === 'broker' || (track.role === 'namesrv' && switchesRelease(step)));
  return !work.some(shows);
}

/**
 * Whether a step's effect is visible in what a server reports. Removing a key is invisible, because a broker then
 * reports the default, or the role that the controllers have assigned.
 */
function canShow(step: StoredStep, track: Track): boolean {
  const { number, release, settings = [] } = step;
  if (storedEffects(step).files === 'sets') return settings.some(({ server }) => server === track.name);
  const earlier = track.restarts.filter(({ start }) => start.number < number).length;
  return switchesRelease(step) && release !== null && release !== releasesOf(track)[earlier];
}

const releasesOf = ({ release, restarts }: Track) => [release, ...restarts.map((restart) => restart.release)];

const isSame = (reported: string | undefined, value: string) => reported?.trim().toLowerCase() === value.toLowerCase();

/**
 * Whether a server on its old release already lacks a setting that the step removes. A slave without its `brokerRole`
 * becomes a second master.
 */
function hasLostSetting(step: StoredStep, { name, settings }: ServerSnapshot): boolean {
  const removed = step.settings ?? [];
  return (
    storedEffects(step).files === 'removes' &&
    !isFrozen({ settings }) &&
    removed.some(({ server, key, value }) => server === name && settings?.has(key) && !isSame(settings.get(key), value))
  );
}
