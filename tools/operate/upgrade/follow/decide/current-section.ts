import { groupOf } from '../../../../model/cluster/groups.ts';
import { brokerNamed, responds, type Snapshot } from '../../../../model/cluster/snapshot.ts';
import { changesServerState, starts } from '../observe/expected-state.ts';
import type { Section, Track } from '../outline.ts';
import type { Position } from '../observe/position.ts';

/**
 * Chooses the section to work on: the one that is under way, or else the first that is not finished. Returns undefined
 * if all are finished.
 */
export function currentSection(position: Position, now: Snapshot): Section | undefined {
  const { current, outline } = position;
  if (current !== undefined && position.hasBegun(current) && !position.isFinished(current)) return current;
  const [first, ...later] = outline.sections.filter((section) => !position.isFinished(section));
  const hasWork = (section: Section) =>
    section.some((step) => changesServerState(step) && position.pending(step).length > 0);
  if (first === undefined || !hasWork(first)) return first;
  const hasStarted = (section: Section) => section.some((step) => starts(step) && position.hasRun(step));
  return (
    [first, ...later].find((section) => hasStarted(section) && hasWork(section)) ??
    slaveSection(position, first, later, now) ??
    first
  );
}

/**
 * Plans restart the master last, so that only one failover occurs. If `first` would restart the current master, returns
 * the equivalent section for one of its slaves.
 */
function slaveSection(
  position: Position,
  first: Section,
  later: readonly Section[],
  now: Snapshot,
): Section | undefined {
  const master = restartedBy(position, first);
  if (master === undefined || position.hasBegun(first) || groupLedBy(master.name, now) === null) return undefined;
  const turnOf = ({ restarts }: Track, section: Section) => restarts.findIndex(({ start }) => section.includes(start));
  return later.find((section) => {
    const slave = restartedBy(position, section);
    if (slave?.group !== master.group || slave === master) return false;
    if (position.hasBegun(section) && !section.some((step) => position.isShown(step))) return false;
    const isDue = slave.steps.every((step) => step.number >= section[0]!.number || position.isComplete(step));
    return isDue && turnOf(slave, section) === turnOf(master, first);
  });
}

/** The broker that a section restarts, if it changes the state of no other server. */
function restartedBy({ outline }: Position, section: Section): Track | undefined {
  const [name, ...others] = new Set(section.filter(changesServerState).flatMap(({ servers }) => servers));
  const isRestart = name !== undefined && others.length === 0 && section.some(starts);
  return isRestart && outline.track(name).group !== null ? outline.track(name) : undefined;
}

/** Returns the server's group if the server is that group's running master; otherwise null. */
export function groupLedBy(name: string, now: Snapshot): string | null {
  const broker = brokerNamed(now, name);
  return responds(broker) && groupOf(now, broker!.brokerName).master === broker ? broker!.brokerName : null;
}
