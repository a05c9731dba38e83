import { hashOf } from '../../matrix/content-hash.ts';
import { builtInScenarios, type DefinedScenario } from '../../report/scenarios/scenario-ids.ts';
import { guideTag } from '../../report/statements/sections.ts';
import { latestViolationResults, type ViolationResult } from '../../report/statements/violation-results.ts';
import { verdictReasonText } from '../../report/verdict.ts';
import {
  type ViolationAttempt,
  type AttemptOptions,
  type ViolationAttemptResult,
  runViolationAttempts,
} from './attempts.ts';
import type { GuideViolation } from './violation.ts';

/**
 * How many violations are tested together in the same runs. A smaller batch gives results sooner, but leaves threads
 * idle.
 */
const batchSize = 40;
const reasonLengthMax = 200;
/** Matches a run's temporary folders, which are removed from the results because they mean nothing to readers. */
const temporaryPath = /\/[^\s']*switchlab-\d+-\w+\//g;
/** Scenarios that were inconclusive run again at this parallelism, since machine load may have been the cause. */
const calmParallel = 3;

function hashOfViolation({ statement, changes, wrongSetting, unobservable }: GuideViolation): string {
  return hashOf([JSON.stringify([statement, changes, wrongSetting, unobservable])]).slice(0, 12);
}

/**
 * Whether a violation must be run again: it has no result for its current definition, or was detected only by scenarios
 * that have changed since.
 * @param hashes the current hash of each scenario, by id
 */
export function lacksCurrentResult(
  violation: GuideViolation,
  results: ReadonlyMap<string, ViolationResult>,
  hashes: ReadonlyMap<string, string>,
): boolean {
  const result = results.get(violation.name);
  if (result?.hash !== hashOfViolation(violation)) return true;
  const detectedBy = Object.entries(result.detectedBy);
  return detectedBy.length > 0 && detectedBy.every(([id, hash]) => hashes.get(id) !== hash);
}

/** The scenarios of `@guide` that check a statement. */
export function scenariosOfStatement(statement: string): DefinedScenario[] {
  return builtInScenarios().filter(({ tags }) => tags.includes(guideTag) && tags.includes(`@${statement}`));
}

/**
 * Runs the scenarios of each violation's statement on a server that has the violation, and yields the results batch by
 * batch. A violation counts as detected only if its own statement then does not hold. Throws `SetupError` if a
 * violation no longer applies.
 */
export async function* runViolations(
  violations: readonly GuideViolation[],
  options: AttemptOptions,
): AsyncGenerator<ViolationResult[]> {
  for (let start = 0; start < violations.length; start += batchSize)
    yield await runBatch(violations.slice(start, start + batchSize), options, start / batchSize + 1);
}

async function runBatch(
  violations: readonly GuideViolation[],
  options: AttemptOptions,
  batch: number,
): Promise<ViolationResult[]> {
  const earlier = latestViolationResults();
  const observable = violations.filter(({ unobservable }) => unobservable === undefined);
  const queues = observable.map((violation) => likeliestFirst(violation, earlier.get(violation.name)));
  const results = new Map<ViolationAttempt, ViolationAttemptResult>();
  const resultsOf = (violation: GuideViolation) =>
    [...results].filter(([attempt]) => attempt.violation === violation).map(([, result]) => result);
  const runUndetected = async (round: string, attempts: readonly ViolationAttempt[], parallel = options.parallel) => {
    const open = attempts.filter(({ violation }) => !resultsOf(violation).some(({ contradicts }) => contradicts));
    for (const [attempt, result] of await runViolationAttempts(`guide-${batch}-${round}`, open, {
      ...options,
      parallel,
    }))
      results.set(attempt, result);
  };
  await runUndetected(
    'likeliest',
    queues.flatMap((queue) => queue.slice(0, 1)),
  );
  await runUndetected(
    'others',
    queues.flatMap((queue) => queue.slice(1)),
  );
  const undecided = queues.flat().filter((attempt) => results.get(attempt)?.scenario.verdict === 'inconclusive');
  await runUndetected('again', undecided, Math.min(options.parallel ?? Infinity, calmParallel));
  return violations.map((violation) => resultOf(violation, resultsOf(violation)));
}

/**
 * Returns the attempts for a violation, ordered by how likely each is to detect it. The scenario that detected it last
 * time comes first, followed by scenarios whose ids share words with the violation's name.
 */
function likeliestFirst(violation: GuideViolation, earlier: ViolationResult | undefined): ViolationAttempt[] {
  const wordsOf = (name: string) => new Set(name.split(/[/-]/));
  const likelihood = ({ id = '' }: DefinedScenario) =>
    earlier !== undefined && id in earlier.detectedBy ? 100 : wordsOf(id).intersection(wordsOf(violation.name)).size;
  return scenariosOfStatement(violation.statement)
    .sort((a, b) => likelihood(b) - likelihood(a))
    .map((scenario) => ({ violation, scenario }));
}

function resultOf(violation: GuideViolation, results: readonly ViolationAttemptResult[]): ViolationResult {
  const { name, statement, unobservable } = violation;
  const identity = { name, statement, hash: hashOfViolation(violation) };
  if (unobservable !== undefined) return { ...identity, outcome: 'unobservable', detectedBy: {}, reason: unobservable };
  const scenarios = results.map(({ scenario }) => scenario);
  const detecting = results.filter(({ contradicts }) => contradicts).map(({ scenario }) => scenario);
  const failed = scenarios.find(({ verdict }) => verdict === 'fail');
  const undecided = scenarios.find(({ verdict }) => verdict !== 'pass');
  const decisive = detecting[0] ?? failed ?? undecided;
  const otherwise = failed ? 'misattributed' : undecided ? 'inconclusive' : 'missed';
  return {
    ...identity,
    outcome: detecting.length > 0 ? 'detected' : otherwise,
    detectedBy: Object.fromEntries(detecting.map(({ id, hash }) => [id!, hash!])),
    reason:
      decisive === undefined
        ? null
        : verdictReasonText(decisive).replaceAll(temporaryPath, '').slice(0, reasonLengthMax),
    commit: scenarios[0]?.commit,
  };
}
