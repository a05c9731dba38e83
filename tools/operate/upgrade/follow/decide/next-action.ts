// Decides what the operator does next, from the upgrade's recorded position and one snapshot of the cluster. It
// modifies neither of them.
import { isResponding, serverNamed } from '../../../../model/cluster/snapshot.ts';
import {
  type NextStepDecision,
  type DecisionContext,
  undoLastStepDecision,
  waitDecision,
  waitForServersDecision,
} from './decision.ts';
import { isSuccessfulStartStep } from '../observe/expected-state.ts';
import type { RunbookSection, ServerWithRestarts } from '../outline.ts';
import type { UpgradePosition } from '../observe/position.ts';
import { isKnownToBeDown, hasMissedRestartWork } from '../observe/reconcile.ts';
import { lastCommittedStep, successorRequirements } from './requirements.ts';
import { decideWithinSection } from './section-action.ts';
import { isBlocking, isManualStep } from './step-conditions.ts';

/**
 * Returns the next action. Restoring service takes priority over making progress: servers that should be running are
 * started, steps that were run outside the current section are undone, and servers that were started without their
 * changes are stopped.
 * @param section the current section; undefined if all steps are complete
 */
export function nextAction(situation: DecisionContext, section: RunbookSection | undefined): NextStepDecision {
  const ofSection = section === undefined ? ({ kind: 'finish' } as const) : decideWithinSection(situation, section);
  const undoing = keepUndoing(situation, section, ofSection);
  if (undoing !== undefined) return undoing;
  if (ofSection.kind === 'complete') return ofSection;
  const stop = stopIncomplete(situation);
  // Ask whether a step was run before undoing anything, because the answer decides whether the operator ran a later
  // step too early.
  const question = ofSection.kind === 'ask' && stop === undefined ? ofSection : undefined;
  const decision = startFailed(situation) ?? question ?? undoElsewhere(situation, section) ?? stop ?? ofSection;
  return awaitClarity(situation, decision) ?? decision;
}

/** Repeats an instruction to undo a stop until the server responds, even if the reason for it no longer applies. */
function keepUndoing(
  situation: DecisionContext,
  current: RunbookSection | undefined,
  decision: NextStepDecision,
): NextStepDecision | undefined {
  const { position, now } = situation;
  for (const track of position.outline.tracks) {
    const stop = track.restarts.find(({ start }) => position.isMissed(start, track.name))?.stop;
    if (stop == null || lastCommittedStep(position, position.outline.sectionOf(stop)) !== undefined) continue;
    if (!isKnownToBeDown(position, track, now))
      return waitForServersDecision(situation, stop, 'undoing', 'serves', [track.name]);
    if (current?.includes(stop) && !('cause' in decision))
      return undoLastStepDecision(position, current, { kind: 'early' });
  }
  return undefined;
}

/**
 * Returns a wait instead of `decision` if the decision depends on a server that neither responds nor has stopped. Such
 * a server may be starting, in which case it has already read its files and may become master of its group.
 */
function awaitClarity(situation: DecisionContext, decision: NextStepDecision): NextStepDecision | undefined {
  const { position, now } = situation;
  const isDue = decision.kind === 'run' || (decision.kind === 'wait' && decision.phase === 'before');
  if (!('step' in decision) || !(isDue || decision.kind === 'ask' || decision.kind === 'undo')) return undefined;
  const { step } = decision;
  const servers = 'servers' in decision ? decision.servers : step.servers;
  const isAffected = (track: ServerWithRestarts) =>
    isSuccessfulStartStep(step)
      ? !step.servers.includes(track.name) && !position.runs(track) && step.groups.includes(track.group ?? '')
      : servers.includes(track.name) && (!isDue || (isManualStep(step) && !position.runs(track)));
  const unclear = position.outline.tracks.find(
    (track) =>
      isAffected(track) && !isResponding(serverNamed(now, track.name)) && !isKnownToBeDown(position, track, now),
  );
  if (unclear === undefined) return undefined;
  const start = unclear.restarts.find((restart) => restart.start.number > step.number)?.start ?? step;
  return waitForServersDecision(situation, start, 'unclear', 'serves', [unclear.name]);
}

const startOrder = { controller: 0, namesrv: 1, broker: 2 };

/**
 * Returns the decision to start a server that has stopped unexpectedly, if there is one. Brokers are started last, in
 * runbook order, because they need the other servers.
 */
function startFailed({ position, now }: DecisionContext): NextStepDecision | undefined {
  const [first] = position.outline.tracks
    .filter((track) => position.runs(track) && isKnownToBeDown(position, track, now))
    .map((track) => ({
      track,
      step: position.restartOf(track)?.start ?? track.steps[0] ?? firstStepOn(position, track),
    }))
    .toSorted((a, b) => startOrder[a.track.role] - startOrder[b.track.role] || a.step.number - b.step.number);
  return first && { kind: 'start', step: first.step, servers: [first.track.name], cause: { kind: 'stopped' } };
}

const firstStepOn = ({ outline }: UpgradePosition, { name }: ServerWithRestarts) =>
  outline.runbook.steps.find(({ servers }) => servers.includes(name))!;

function undoElsewhere(
  { position }: DecisionContext,
  current: RunbookSection | undefined,
): NextStepDecision | undefined {
  const { outline } = position;
  const rank = (section: RunbookSection) => startOrder[outline.track(section[0]!.servers[0]!).role];
  const [stray] = outline.sections
    .filter(
      (section) =>
        section !== current &&
        position.hasBegun(section) &&
        !position.isFinished(section) &&
        !lastCommittedStep(position, section),
    )
    .toSorted((a, b) => rank(a) - rank(b) || b[0]!.number - a[0]!.number);
  return stray && undoLastStepDecision(position, stray, { kind: 'early' });
}

function stopIncomplete(situation: DecisionContext): NextStepDecision | undefined {
  const { position } = situation;
  const { tracks } = position.outline;
  const decisions = tracks.flatMap((track): NextStepDecision[] => {
    const { name, group } = track;
    const restart = position.restartOf(track);
    if (restart === undefined || !position.runs(track) || !hasMissedRestartWork(position, restart, name)) return [];
    const { start: step, work } = restart;
    const hasPeer = tracks.some((other) => other !== track && other.group === group && position.runs(other));
    const unmet = situation
      .check(step, 'after', hasPeer ? successorRequirements(position, step, [name]) : [])
      .filter(isBlocking);
    const cause = { kind: 'missed', steps: work.filter((step) => position.isMissed(step, name)) } as const;
    return [unmet.length > 0 ? waitDecision(step, 'after', unmet) : { kind: 'stop', step, servers: [name], cause }];
  });
  return decisions.find(({ kind }) => kind === 'stop') ?? decisions[0];
}
