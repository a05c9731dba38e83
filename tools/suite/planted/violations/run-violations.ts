import { hashOf } from '../../matrix/content-hash.ts';
import { builtInScenarios, type DefinedScenario } from '../../report/scenarios/scenario-ids.ts';
import { guideTag } from '../../report/statements/sections.ts';
import { latestViolationResults, type ViolationResult } from '../../report/statements/violation-results.ts';
import { reasonOf } from '../../report/verdict.ts';
import { type Attempt, type AttemptOptions, type AttemptResult, runAttempts } from './attempts.ts';
import type { Violation } from './violation.ts';

/** The violations of one batch share their runs. A smaller batch gives results sooner, and leaves threads idle. */
const batchSize = 40;
const reasonLengthMax = 200;
/** The folders of a run mean nothing to readers of its results. */
const temporaryPath = /\/[^\s']*switchlab-\d+-\w+\//g;
/** Scenarios that were inconclusive run again at this parallelism, since machine load may have been the cause. */
const calmParallel = 3;

function hashOfViolation({ statement, changes, wrongSetting, unobservable }: Violation): string {
  return hashOf([JSON.stringify([statement, changes, wrongSetting, unobservable])]).slice(0, 12);
}

/**
 * Whether a violation has no result for its present text, or was detected only by scenarios that have changed since.
 * @param hashes today's hash of each scenario, by id
 */
export function lacksResult(
  violation: Violation,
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
  violations: readonly Violation[],
  options: AttemptOptions,
): AsyncGenerator<ViolationResult[]> {
  for (let start = 0; start < violations.length; start += batchSize)
    yield await runBatch(violations.slice(start, start + batchSize), options, start / batchSize + 1);
}

async function runBatch(
  violations: readonly Violation[],
  options: AttemptOptions,
  batch: number,
): Promise<ViolationResult[]> {
  const earlier = latestViolationResults();
  const observable = violations.filter(({ unobservable }) => unobservable === undefined);
  const queues = observable.map((violation) => likeliestFirst(violation, earlier.get(violation.name)));
  const results = new Map<Attempt, AttemptResult>();
  const resultsOf = (violation: Violation) =>
    [...results].filter(([attempt]) => attempt.violation === violation).map(([, result]) => result);
  const runUndetected = async (round: string, attempts: readonly Attempt[], parallel = options.parallel) => {
    const open = attempts.filter(({ violation }) => !resultsOf(violation).some(({ contradicts }) => contradicts));
    for (const [attempt, result] of await runAttempts(`guide-${batch}-${round}`, open, { ...options, parallel }))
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
 * The scenario that detected the violation last time comes first, and then those whose ids share words with its name.
 */
function likeliestFirst(violation: Violation, earlier: ViolationResult | undefined): Attempt[] {
  const wordsOf = (name: string) => new Set(name.split(/[/-]/));
  const likelihood = ({ id = '' }: DefinedScenario) =>
    earlier !== undefined && id in earlier.detectedBy ? 100 : wordsOf(id).intersection(wordsOf(violation.name)).size;
  return scenariosOfStatement(violation.statement)
    .sort((a, b) => likelihood(b) - likelihood(a))
    .map((scenario) => ({ violation, scenario }));
}

function resultOf(violation: Violation, results: readonly AttemptResult[]): ViolationResult {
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
    reason: decisive === undefined ? null : reasonOf(decisive).replaceAll(temporaryPath, '').slice(0, reasonLengthMax),
    commit: scenarios[0]?.commit,
  };
}
