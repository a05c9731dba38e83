import {
  describeParts,
  expectedOutcome,
  isHarmful,
  serversIn,
  stateId,
  statesOf,
} from '../../../lab/upgrade/rollout/states.ts';
import { isAsExpected, type Visit, visitsIn } from '../../../lab/upgrade/rollout/visits.ts';
import type { Walk } from '../../../lab/upgrade/rollout/walks.ts';
import type { ScenarioResult, Verdict } from '../../report/types.ts';
import type { MatrixLineUp, MatrixState, MatrixWalk } from '../result.ts';

/** Every state of a walk, with what its scenario saw there. */
export function statesOfWalk(
  walk: Walk,
  scenario: Pick<ScenarioResult, 'verdict' | 'observations'> | null,
): MatrixState[] {
  const visits = visitsIn(scenario?.observations ?? []);
  const states = statesOf(walk).map((state) => ({
    state,
    visit: visits.get(stateId(state)),
    expected: expectedOutcome(serversIn(walk, state)),
  }));
  const hasSurprise = states.some(({ visit, expected }) => visit !== undefined && !isAsExpected(visit, expected));
  // If the walk has failed and no state shows why, any of its states may have done the harm.
  const isInDoubt = !hasSurprise && scenario?.verdict !== 'pass' && scenario?.verdict !== 'deviates';
  const verdictOf = (visit: Visit, expected: MatrixState['expected']): Verdict => {
    if (!isAsExpected(visit, expected)) return 'fail';
    return isInDoubt || (visit.from !== null && visit.wayBack === null) ? 'inconclusive' : 'pass';
  };
  return states.map(({ state, visit, expected }) => ({
    id: stateId(state),
    changes: state.map(({ name }) => name),
    parts: describeParts(walk, state),
    expected,
    observed: visit?.observed ?? null,
    from: visit?.from ?? null,
    wayBack: visit?.wayBack ?? null,
    verdict: visit === undefined ? null : verdictOf(visit, expected),
    reasons: visit?.reasons ?? [],
    avoided: visit?.avoided,
  }));
}

export function allWalks(lineUps: readonly MatrixLineUp[]): MatrixWalk[] {
  return lineUps.flatMap(({ walks = [] }) => walks);
}

/**
 * The steps that the walk took from its first state to its last, if no state on the way was harmful and each had a way
 * back. Otherwise there is no route, and the list is empty.
 */
export function safeRoute({ states }: MatrixWalk): MatrixState[] {
  const route: MatrixState[] = [];
  for (let state = states.at(-1); state !== undefined; state = states.find(({ id }) => id === route[0]!.from)) {
    if (state.verdict !== 'pass' || isHarmful(state.observed!) || state.avoided !== undefined) return [];
    route.unshift(state);
  }
  return route;
}

export function observedStateText({ observed }: MatrixState): string {
  return observed ?? 'not reached';
}

export function wayBackText({ changes, observed, wayBack }: MatrixState): string {
  return changes.length === 0 || observed === null ? '' : (wayBack ?? 'not tried');
}
