import { groupOf } from '../../../../model/cluster/groups.ts';
import { brokerNamed, isResponding, type Snapshot } from '../../../../model/cluster/snapshot.ts';
import { changesServerState, isSuccessfulStartStep } from '../observe/expected-state.ts';
import type { RunbookSection, ServerWithRestarts } from '../outline.ts';
import type { UpgradePosition } from '../observe/position.ts';

/**
 * Chooses the section to work on: the one that is under way, or else the first that is not finished. Returns undefined
 * if all are finished.
 */
export function currentSection(position: UpgradePosition, now: Snapshot): RunbookSection | undefined {
  const { current, outline } = position;
  if (current !== undefined && position.hasBegun(current) && !position.isFinished(current)) return current;
  const [first, ...later] = outline.sections.filter((section) => !position.isFinished(section));
  const hasWork = (section: RunbookSection) =>
    section.some((step) => changesServerState(step) && position.pending(step).length > 0);
  if (first === undefined || !hasWork(first)) return first;
  const hasStarted = (section: RunbookSection) =>
    section.some((step) => isSuccessfulStartStep(step) && position.hasRun(step));
  return (
    [first, ...later].find((section) => hasStarted(section) && hasWork(section)) ??
    slaveSection(position, first, later, now) ??
    first
  );
}

/**
 * If the section `first` would restart the current master, returns the equivalent section for one of its slaves. Plans
 * restart the master last, so that only one failover occurs.
 */
function slaveSection(
  position: UpgradePosition,
  first: RunbookSection,
  later: readonly RunbookSection[],
  now: Snapshot,
): RunbookSection | undefined {
  const master = restartedBy(position, first);
  if (master === undefined || position.hasBegun(first) || groupWhereServerIsMaster(master.name, now) === null)
    return undefined;
  const turnOf = ({ restarts }: ServerWithRestarts, section: RunbookSection) =>
    restarts.findIndex(({ start }) => section.includes(start));
  return later.find((section) => {
    const slave = restartedBy(position, section);
    if (slave?.group !== master.group || slave === master) return false;
    if (position.hasBegun(section) && !section.some((step) => position.isShown(step))) return false;
    const isDue = slave.steps.every((step) => step.number >= section[0]!.number || position.isComplete(step));
    return isDue && turnOf(slave, section) === turnOf(master, first);
  });
}

/** Returns the broker that a section restarts, provided that the section changes the state of no other server. */
function restartedBy({ outline }: UpgradePosition, section: RunbookSection): ServerWithRestarts | undefined {
  const [name, ...others] = new Set(section.filter(changesServerState).flatMap(({ servers }) => servers));
  const isRestart = name !== undefined && others.length === 0 && section.some(isSuccessfulStartStep);
  return isRestart && outline.track(name).group !== null ? outline.track(name) : undefined;
}

/** Returns the server's group if the server is that group's running master; otherwise null. */
export function groupWhereServerIsMaster(name: string, now: Snapshot): string | null {
  const broker = brokerNamed(now, name);
  return isResponding(broker) && groupOf(now, broker!.brokerName).master === broker ? broker!.brokerName : null;
}
