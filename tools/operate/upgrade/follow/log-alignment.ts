// Decides `aligned` for a group in which some brokers have stopped, and therefore report no offsets.
import { final, unknown } from '../../../model/cluster/conditions/answer.ts';
import { brokerNamed, type Snapshot } from '../../../model/cluster/snapshot.ts';
import { isStopped } from '../../../model/cluster/unreachable.ts';
import { closedMasterOf, type Section } from './outline.ts';
import type { Position } from './position.ts';
import {
  checkRequirement,
  type RequirementResult,
  type StepObservation,
  type StepRequirement,
} from './step-conditions.ts';

/**
 * A master that stops before its slaves can append after the last poll. Its last known offset is then only a lower
 * bound: a slave below it is behind for good, and the operator has to verify the rest.
 */
export function checkAlignment(
  position: Position,
  requirement: StepRequirement,
  observation: StepObservation,
): RequirementResult {
  const now = withKnownLogEnds(position, observation.now);
  const stop = stopOfMasterFirst(position.outline.sectionOf(requirement.step));
  const master = stop && brokerNamed(now, stop.servers[0]!);
  if (stop === undefined || master === undefined || !isStopped(master))
    return checkRequirement(requirement, { ...observation, now });
  const ends = now.brokers.flatMap((one) => (one.brokerName === master.brokerName ? (one.logEnd?.offset ?? []) : []));
  const logEnd = master.logEnd && { ...master.logEnd, offset: Math.max(...ends) };
  const brokers = now.brokers.map((broker) => (broker === master ? { ...master, logEnd } : broker));
  const result = checkRequirement(requirement, { ...observation, now: { ...now, brokers } });
  const { answer } = result;
  if (answer.value === 'no') return observation.isSettled ? { ...result, answer: final(answer) } : result;
  if (answer.value === 'unknown' && !answer.isFinal) return result;
  return {
    ...requirement,
    answer: final(unknown(`${master.name} has stopped, and cannot report where its commit log ends`)),
    stoppedMaster: { name: master.name, canRestart: stop.noReturn === null },
  };
}

function stopOfMasterFirst(section: Section): Section[number] | undefined {
  const [first, second] = section.filter(({ verb }) => verb === 'stop');
  return second !== undefined && first!.servers[0] === closedMasterOf(section) ? first : undefined;
}

/** Gives stopped brokers the log ends that an earlier run has seen, and removes those that a step has changed since. */
function withKnownLogEnds(position: Position, now: Snapshot): Snapshot {
  const brokers = now.brokers.map((broker) => {
    const track = position.outline.tracks.find(({ name }) => name === broker.name);
    if (track === undefined || !isStopped(broker)) return broker;
    const offset = position.logEndOf(track);
    return { ...broker, logEnd: offset === undefined ? null : { offset, sinceMs: 0, atMs: 0 } };
  });
  return { ...now, brokers };
}
