import type { Snapshot } from '../../../../model/cluster/snapshot.ts';
import { changesServerState, type StoredStep } from '../observe/expected-state.ts';
import type { Outline, Section } from '../outline.ts';
import { Position } from '../observe/position.ts';
import type { RollbackProgress, UpgradeProgress } from '../progress.ts';
import { reconcile } from '../observe/reconcile.ts';
import { withoutStaleRecords } from '../observe/stale-records.ts';

/**
 * Returns the steps to undo, from the recorded position as a snapshot corrects it: an interrupted section first, and
 * then the others, latest first.
 */
export function observedEntries(
  outline: Outline,
  progress: UpgradeProgress,
  now: Snapshot,
): RollbackProgress['entries'] {
  const position = new Position(outline, progress);
  reconcile(position, withoutStaleRecords(now), new Set());
  const visible = outline.runbook.steps.filter(changesServerState);
  const mayHaveRun = (step: StoredStep) => {
    const previous = visible.findLast(({ number }) => number < step.number);
    const wasDue = previous === undefined || position.pending(previous).length === 0;
    // A stopped broker does not show its permission, and a restart on the same release may show nothing.
    return position.isUncertain(step) || (!changesServerState(step) && (wasDue || position.isShown(step)));
  };
  const entriesOf = (section: Section) =>
    section.flatMap((step) => {
      const { number, servers } = step;
      const ran = servers.filter((name) => position.hasRun(step, name));
      if (ran.length < servers.length && mayHaveRun(step)) return { number, servers, isCertain: false };
      // An entry without servers keeps the tasks of its step.
      const isRecorded = step.groups.some((group) => now.records?.has(group));
      return position.hasBegun(section) || ran.length > 0 || isRecorded
        ? { number, servers: ran, isCertain: true }
        : [];
    });
  const isInterrupted = (section: Section) =>
    position.hasBegun(section) && section.some((step) => changesServerState(step) && position.pending(step).length > 0);
  return outline.sections
    .toSorted((a, b) => Number(isInterrupted(a)) - Number(isInterrupted(b)))
    .flatMap(entriesOf)
    .toReversed();
}
