import { exitCodeOf } from '../../../base/verdict.ts';
import { applyAcceptances } from '../guarantees/acceptance.ts';
import { decideWhetherToGoAhead, type RehearsalOutcome } from '../rehearsal/result/conclusion.ts';

/** An upgrade on Apache RocketMQ against which nothing is known before the rehearsal. */
export const cleanAssessment = {
  dangers: [],
  risks: [],
  fixFirst: [],
  decisions: [],
  ownServer: null,
  settlement: applyAcceptances([], []),
};

export const exitCodeAfter = (outcome: RehearsalOutcome): number =>
  exitCodeOf(decideWhetherToGoAhead(cleanAssessment, outcome));
