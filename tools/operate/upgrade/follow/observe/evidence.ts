// Infers from a running server's release and settings which steps were run before it started.
import type { ServerSnapshot } from '../../../../model/cluster/snapshot.ts';
import { isFrozen, type StoredStep, switchesRelease, storedEffects } from './expected-state.ts';
import type { PlannedRestart, ServerWithRestarts } from '../outline.ts';
import type { UpgradePosition } from './position.ts';

/**
 * How a running server relates to a planned start.
 * - `before`: it runs as it did before the stop.
 * - `after`: it runs with the planned changes.
 * - `mixed`: it runs with only some of them.
 * - `unknown`: the changes do not show, as in a restart on the same release.
 */
export type RestartVerdict = 'before' | 'after' | 'mixed' | 'unknown';

export function judgeRestart(
  track: ServerWithRestarts,
  restart: PlannedRestart,
  server: ServerSnapshot,
  position: UpgradePosition,
): RestartVerdict {
  const { work, stop, start } = restart;
  const isFinal = (step: StoredStep) => position.hasRun(step, track.name) && position.isIrreversible(step);
  const before = stop === null || [stop, ...work].some(isFinal) ? 'mixed' : 'before';
  const earlier = releasesOf(track).slice(0, track.restarts.indexOf(restart) + 1);
  if (server.release !== null && server.release !== restart.release && earlier.includes(server.release))
    return work.some((step) => hasLostSetting(step, server)) ? 'mixed' : before;
  if (work.some((step) => isStepSeenInEffect(step, track, server) === null && position.isMissed(step, track.name)))
    return work.some((step) => position.hasRun(step, track.name)) ? 'mixed' : before;
  const evidence = new Set(work.map((step) => isStepSeenInEffect(step, track, server)));
  if (!evidence.has(false) || start.number <= position.accepted) return evidence.has(true) ? 'after' : 'unknown';
  return evidence.has(true) || !(server.release === null || earlier.includes(server.release)) ? 'mixed' : before;
}

/** Whether a running server shows that a step is in effect; null if it cannot show that. */
export function isStepSeenInEffect(
  step: StoredStep,
  track: ServerWithRestarts,
  { release, settings }: ServerSnapshot,
): boolean | null {
  if (!canShow(step, track)) return null;
  if (switchesRelease(step)) {
    const since = track.restarts.filter(({ start }) => start.number > step.number);
    return release === null ? null : since.some((restart) => restart.release === release);
  }
  if (settings === null) return null;
  // Compare only the keys that the server reports. A server reports a key that its release does not know only if that
  // key is in its configuration file.
  const reported = step.settings!.filter(({ server, key }) => server === track.name && settings.has(key));
  return reported.length > 0 && reported.every(({ key, value }) => isSame(settings.get(key), value));
}

/**
 * Returns the first edit that is already in effect on a running server, although it is planned for a later restart than
 * `start`.
 */
export function findPrematureEdit(
  track: ServerWithRestarts,
  start: StoredStep,
  server: ServerSnapshot,
): StoredStep | undefined {
  return track.restarts
    .flatMap((restart) => (restart.start.number > start.number ? restart.work : []))
    .find(
      (step) =>
        (storedEffects(step).files === 'sets' && isStepSeenInEffect(step, track, server) === true) ||
        hasLostSetting(step, server),
    );
}

/**
 * Whether a restart may be undetectable. Apache's controllers report no release, and only brokers are asked for their
 * settings.
 */
export function isRestartUndetectable(track: ServerWithRestarts, { work }: PlannedRestart): boolean {
  const shows = (step: StoredStep) =>
    canShow(step, track) && (track.role === 'broker' || (track.role === 'namesrv' && switchesRelease(step)));
  return !work.some(shows);
}

/**
 * Whether a step's effect is visible in what a server reports. Removing a key is invisible, because a broker then
 * reports the default, or the role that the controllers have assigned.
 */
function canShow(step: StoredStep, track: ServerWithRestarts): boolean {
  const { number, release, settings = [] } = step;
  if (storedEffects(step).files === 'sets') return settings.some(({ server }) => server === track.name);
  const earlier = track.restarts.filter(({ start }) => start.number < number).length;
  return switchesRelease(step) && release !== null && release !== releasesOf(track)[earlier];
}

const releasesOf = ({ release, restarts }: ServerWithRestarts) => [
  release,
  ...restarts.map((restart) => restart.release),
];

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
