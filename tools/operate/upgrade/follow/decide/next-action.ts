// Decides what the operator does next, from the position and one snapshot. It changes neither.
import { responds, serverNamed } from '../../../../model/cluster/snapshot.ts';
import { type Decision, type Situation, undoLast, wait, waitFor } from './decision.ts';
import { starts } from '../observe/expected-state.ts';
import type { Section, Track } from '../outline.ts';
import type { Position } from '../observe/position.ts';
import { isDown, lacksWork } from '../observe/reconcile.ts';
import { commitOf, successorFor } from './requirements.ts';
import { withinSection } from './section-action.ts';
import { blocks, isManualStep } from './step-conditions.ts';

/**
 * Restoring service comes before progress: servers that should be running are started, steps that were run outside the
 * current section are undone, and servers that were started without their changes are stopped.
 * @param section undefined if all steps are complete
 */
export function nextAction(situation: Situation, section: Section | undefined): Decision {
  const ofSection = section === undefined ? ({ kind: 'finish' } as const) : withinSection(situation, section);
  const undoing = keepUndoing(situation, section, ofSection);
  if (undoing !== undefined) return undoing;
  if (ofSection.kind === 'complete') return ofSection;
  const stop = stopIncomplete(situation);
  // Ask before undoing anything, because the answer decides whether the operator's later step was run too early.
  const question = ofSection.kind === 'ask' && stop === undefined ? ofSection : undefined;
  const decision = startFailed(situation) ?? question ?? undoElsewhere(situation, section) ?? stop ?? ofSection;
  return awaitClarity(situation, decision) ?? decision;
}

/** Repeats an instruction to undo a stop until the server responds, even if the reason for it no longer applies. */
function keepUndoing(situation: Situation, current: Section | undefined, decision: Decision): Decision | undefined {
  const { position, now } = situation;
  for (const track of position.outline.tracks) {
    const stop = track.restarts.find(({ start }) => position.isMissed(start, track.name))?.stop;
    if (stop == null || commitOf(position, position.outline.sectionOf(stop)) !== undefined) continue;
    if (!isDown(position, track, now)) return waitFor(situation, stop, 'undoing', 'serves', [track.name]);
    if (current?.includes(stop) && !('cause' in decision)) return undoLast(position, current, { kind: 'early' });
  }
  return undefined;
}

/**
 * Holds back an action that depends on a server which neither responds nor has stopped. A server that is starting has
 * already read its files, and may become master of its group.
 */
function awaitClarity(situation: Situation, decision: Decision): Decision | undefined {
  const { position, now } = situation;
  const isDue = decision.kind === 'run' || (decision.kind === 'wait' && decision.phase === 'before');
  if (!('step' in decision) || !(isDue || decision.kind === 'ask' || decision.kind === 'undo')) return undefined;
  const { step } = decision;
  const servers = 'servers' in decision ? decision.servers : step.servers;
  const isAffected = (track: Track) =>
    starts(step)
      ? !step.servers.includes(track.name) && !position.runs(track) && step.groups.includes(track.group ?? '')
      : servers.includes(track.name) && (!isDue || (isManualStep(step) && !position.runs(track)));
  const unclear = position.outline.tracks.find(
    (track) => isAffected(track) && !responds(serverNamed(now, track.name)) && !isDown(position, track, now),
  );
  if (unclear === undefined) return undefined;
  const start = unclear.restarts.find((restart) => restart.start.number > step.number)?.start ?? step;
  return waitFor(situation, start, 'unclear', 'serves', [unclear.name]);
}

const startOrder = { controller: 0, namesrv: 1, broker: 2 };

/**
 * Starts a server that has stopped unexpectedly. Brokers come last, in runbook order, because they need the other
 * servers.
 */
function startFailed({ position, now }: Situation): Decision | undefined {
  const [first] = position.outline.tracks
    .filter((track) => position.runs(track) && isDown(position, track, now))
    .map((track) => ({
      track,
      step: position.restartOf(track)?.start ?? track.steps[0] ?? firstStepOn(position, track),
    }))
    .toSorted((a, b) => startOrder[a.track.role] - startOrder[b.track.role] || a.step.number - b.step.number);
  return first && { kind: 'start', step: first.step, servers: [first.track.name], cause: { kind: 'stopped' } };
}

const firstStepOn = ({ outline }: Position, { name }: Track) =>
  outline.runbook.steps.find(({ servers }) => servers.includes(name))!;

function undoElsewhere({ position }: Situation, current: Section | undefined): Decision | undefined {
  const { outline } = position;
  const rank = (section: Section) => startOrder[outline.track(section[0]!.servers[0]!).role];
  const [stray] = outline.sections
    .filter(
      (section) =>
        section !== current &&
        position.hasBegun(section) &&
        !position.isFinished(section) &&
        !commitOf(position, section),
    )
    .toSorted((a, b) => rank(a) - rank(b) || b[0]!.number - a[0]!.number);
  return stray && undoLast(position, stray, { kind: 'early' });
}

function stopIncomplete(situation: Situation): Decision | undefined {
  const { position } = situation;
  const { tracks } = position.outline;
  const decisions = tracks.flatMap((track): Decision[] => {
    const { name, group } = track;
    const restart = position.restartOf(track);
    if (restart === undefined || !position.runs(track) || !lacksWork(position, restart, name)) return [];
    const { start: step, work } = restart;
    const hasPeer = tracks.some((other) => other !== track && other.group === group && position.runs(other));
    const unmet = situation.check(step, 'after', hasPeer ? successorFor(position, step, [name]) : []).filter(blocks);
    const cause = { kind: 'missed', steps: work.filter((step) => position.isMissed(step, name)) } as const;
    return [unmet.length > 0 ? wait(step, 'after', unmet) : { kind: 'stop', step, servers: [name], cause }];
  });
  return decisions.find(({ kind }) => kind === 'stop') ?? decisions[0];
}
