import type { Snapshot } from '../../../../model/cluster/snapshot.ts';
import { changesServerState, type StoredStep } from '../observe/expected-state.ts';
import type { RunbookOutline, RunbookSection } from '../outline.ts';
import { UpgradePosition } from '../observe/position.ts';
import type { RollbackProgress, UpgradeProgress } from '../progress.ts';
import { reconcile } from '../observe/reconcile.ts';
import { withoutStaleRecords } from '../observe/stale-records.ts';

/**
 * Returns the steps to undo, based on the recorded progress as corrected by a snapshot. The steps of an interrupted
 * section come first, followed by the others, latest first.
 */
export function findStepsToUndo(
  outline: RunbookOutline,
  progress: UpgradeProgress,
  now: Snapshot,
): RollbackProgress['entries'] {
  const position = new UpgradePosition(outline, progress);
  reconcile(position, withoutStaleRecords(now), new Set());
  const visible = outline.runbook.steps.filter(changesServerState);
  const mayHaveRun = (step: StoredStep) => {
    const previous = visible.findLast(({ number }) => number < step.number);
    const wasDue = previous === undefined || position.pending(previous).length === 0;
    // Assume that a step may have run if the snapshot cannot show it: a stopped broker does not report its permission,
    // and a restart on the same release may leave no visible change.
    return position.isUncertain(step) || (!changesServerState(step) && (wasDue || position.isShown(step)));
  };
  const entriesOf = (section: RunbookSection) =>
    section.flatMap((step) => {
      const { number, servers } = step;
      const ran = servers.filter((name) => position.hasRun(step, name));
      if (ran.length < servers.length && mayHaveRun(step)) return { number, servers, isCertain: false };
      // Include a step even if it ran on no server, provided that its section has begun or the controllers know its
      // group, so that its rollback tasks are kept.
      const isRecorded = step.groups.some((group) => now.records?.has(group));
      return position.hasBegun(section) || ran.length > 0 || isRecorded
        ? { number, servers: ran, isCertain: true }
        : [];
    });
  const isInterrupted = (section: RunbookSection) =>
    position.hasBegun(section) && section.some((step) => changesServerState(step) && position.pending(step).length > 0);
  return outline.sections
    .toSorted((a, b) => Number(isInterrupted(a)) - Number(isInterrupted(b)))
    .flatMap(entriesOf)
    .toReversed();
}
