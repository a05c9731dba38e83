import { t } from '../../../../base/text/language.ts';
import { type Condition, conditionMeanings } from '../../../../lab/upgrade/conditions/condition.ts';
import { type ConditionAnswer, markAsFinal, no, yes } from '../../../../model/cluster/conditions/answer.ts';
import {
  type ClusterCondition,
  evaluateClusterCondition,
  isClusterCondition,
} from '../../../../model/cluster/conditions/conditions.ts';
import { groupOf } from '../../../../model/cluster/groups.ts';
import { type BrokerSnapshot, runsInControllerMode, type Snapshot } from '../../../../model/cluster/snapshot.ts';
import { isStopped } from '../../../../model/cluster/unreachable.ts';
import { changesServerState, type StoredStep, awaitedCondition, storedEffects } from '../observe/expected-state.ts';

/** A condition, with the step whose servers and groups it applies to. */
export interface StepRequirement {
  readonly condition: Condition | 'has successor';
  readonly step: StoredStep;
}

export interface RequirementResult extends StepRequirement {
  readonly answer: ConditionAnswer;
}

export interface StepObservation {
  readonly now: Snapshot;
  readonly previous: Snapshot;
  /** The snapshot in which the conditions were first checked. */
  readonly executed: Snapshot;
  /** Whether enough polls have passed since `executed` to conclude that producers are idle. */
  readonly isSettled: boolean;
  readonly quietMs: number;
}

/**
 * Maps a step's condition to one that a snapshot can decide, or to null if there is none. `follow` sends no messages,
 * so it checks that the commit log grows instead of checking for acknowledgements.
 */
function toClusterCondition(condition: StepRequirement['condition']): ClusterCondition | null {
  if (condition === 'acknowledged') return 'written';
  return isClusterCondition(condition) ? condition : null;
}

/**
 * Whether only the operator can tell that a step is done. That includes every `check` step: it involves manual work,
 * and its condition also holds before that work.
 */
export function isManualStep(step: StoredStep): boolean {
  const awaited = awaitedCondition(step);
  const isDecidable = awaited !== null && (awaited === 'routes refreshed' || toClusterCondition(awaited) !== null);
  return !changesServerState(step) && !isDecidable;
}

export function checkRequirement(requirement: StepRequirement, observation: StepObservation): RequirementResult {
  return { ...requirement, answer: answerTo(requirement, observation) };
}

const needingMaster: ReadonlySet<ClusterCondition> = new Set(['elected', 'master elected', 'written']);

function answerTo({ condition, step }: StepRequirement, observation: StepObservation): ConditionAnswer {
  const { now, previous, executed, isSettled, quietMs } = observation;
  const { servers, groups } = step;
  if (condition === 'routes refreshed')
    return now.atMs - executed.atMs >= quietMs / 2 ? yes : no(t`producers may still have their old routes`);
  const row = toClusterCondition(condition);
  // wipeWritePerm changes only the routes, which `follow` does not read.
  const isInRoutes = storedEffects(step).command === 'mqadmin' && row === 'writes forbidden';
  if (row === null || isInRoutes) return { value: 'unknown', reasons: [], isFinal: true };
  const answer = evaluateClusterCondition(row, now, {
    servers,
    groups,
    earlier: row === 'written' ? executed : previous,
    quietMs,
  });
  if (row === 'written' && answer.value === 'unknown' && isSettled) return markAsFinal(answer);
  if (row === 'group unknown' && answer.value === 'no' && step.before.includes(row)) return markAsFinal(answer);
  const lacksMaster = answer.value === 'no' && needingMaster.has(row);
  return lacksMaster && groups.some((group) => cannotElect(now, group)) ? markAsFinal(answer) : answer;
}

function cannotElect(now: Snapshot, group: string): boolean {
  const isElected = groupOf(now, group).replicas.some(runsInControllerMode);
  const hasNoController = now.controllers.length > 0 && now.controllers.every(isStopped);
  return (isElected && hasNoController) || stoppedSyncStateSetMembers(now, group).length > 0;
}

/**
 * Returns the members of a group's SyncStateSet if all of them have stopped, and an empty list otherwise. The
 * controllers elect no replica outside that set.
 */
export function stoppedSyncStateSetMembers(now: Snapshot, group: string): BrokerSnapshot[] {
  const { record, replicas } = groupOf(now, group);
  if (record === undefined) return [];
  const members = record.inSyncReplicas.map(({ brokerAddress }) =>
    replicas.find(({ address }) => address === brokerAddress),
  );
  const stopped = members.filter((member) => member !== undefined && isStopped(member)) as BrokerSnapshot[];
  return stopped.length === members.length ? stopped : [];
}

/** Whether `follow` can never decide the condition, so that the operator must verify it. */
export const needsManualCheck = ({ answer }: RequirementResult): boolean =>
  answer.value === 'unknown' && answer.isFinal;

export const isBlocking = (result: RequirementResult): boolean =>
  result.answer.value !== 'yes' && !needsManualCheck(result);

/** Whether waiting cannot make the condition true. */
export const canNeverBeMet = ({ answer }: RequirementResult): boolean => answer.value === 'no' && answer.isFinal;

export const reasonsText = (results: readonly RequirementResult[]): string =>
  [...new Set(results.flatMap(({ answer }) => answer.reasons))].join('; ');

export function describeRequirement({ condition }: StepRequirement): string {
  return condition === 'has successor' ? t`another replica can become master` : conditionMeanings()[condition];
}
