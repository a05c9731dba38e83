// Decides whether a statement of the documentation holds. Runs and published results use the same rules:
//
// - A failure that a known issue explains counts against the statements that the issue contradicts.
// - Any other failure counts against the statements that name the violated check of the judge, or the failed step.
// - A statement holds only if each of its checks passed. A scenario that ended before a check says nothing about that
//   check.
// - A statement is "not proven" unless one of the scenarios that ran is known to detect a violation of it.
import { isScenarioInSymptom } from '../../../lab/judge/credit/credit.ts';
import { occursWithoutCoincidence, type KnownIssue } from '../../../model/known-issues/known-issue.ts';
import { selectsScenario } from '../../../model/known-issues/signature.ts';
import {
  type StatementCheck,
  stepPerformsCheck,
  type StatementSection,
  type Statement,
  statementSections,
  stepsByJudgeCheck,
} from './sections.ts';
import { type DetectedViolationCounts, countDetectedViolations } from './proof.ts';
import type { StepText } from './step-ids.ts';
import { checkOfFinding, isLossFinding } from '../findings.ts';

export const statementVerdicts = ['holds', 'does not hold', 'not proven', 'not tested'] as const;
export type StatementVerdict = (typeof statementVerdicts)[number];

/** What one run of a scenario showed. */
export interface ScenarioOutcome {
  /** The scenario's id, or else its title. */
  readonly scenario: string;
  /** The ids of the statements among the scenario's tags. */
  readonly statements: readonly string[];
  /**
   * The scenario's steps and their states. A failure that is inconclusive, or explained by a known issue, is
   * `undecided` rather than `failed`.
   */
  readonly steps: readonly (StepText & { readonly state: 'passed' | 'failed' | 'undecided' })[];
  /** The known issues that showed, in a step or in the final audit. */
  readonly issues: readonly KnownIssue[];
  /** The keys of the failures that no known issue explains, from `unexplainedFailureKeys`. */
  readonly findings: readonly string[];
  /** The judge's checks that had evidence. Old and published results do not list them. */
  readonly checked?: readonly string[];
  /** Why the scenario did not pass. */
  readonly reason: string;
  readonly command: string;
}

export interface Contradiction {
  /** One sentence that says when the statement is false. */
  readonly when: string;
  readonly issue?: KnownIssue;
  readonly outcome: ScenarioOutcome;
}

export interface JudgedStatement {
  readonly statement: Statement;
  readonly verdict: StatementVerdict;
  /** One contradiction for each cause, the most informative first. Empty unless the statement does not hold. */
  readonly contradictions: readonly Contradiction[];
  /** Why the statement does not hold, is not proven or was not tested. Empty if it holds. */
  readonly reason: string;
  readonly violations: DetectedViolationCounts;
}

/**
 * Judges every statement, and returns the verdicts by section.
 * @param suspected the known issues that the build is assumed to have
 */
export function judgeSections(
  outcomes: readonly ScenarioOutcome[],
  suspected: readonly KnownIssue[],
): StatementSection<JudgedStatement>[] {
  return statementSections().map(({ title, original, statements }) => ({
    title,
    original,
    statements: statements.map((statement) => judge(statement, outcomes, suspected)),
  }));
}

function judge(
  statement: Statement,
  outcomes: readonly ScenarioOutcome[],
  suspected: readonly KnownIssue[],
): JudgedStatement {
  const contradictions = contradictionsOf(statement, outcomes);
  const decided = outcomes.filter(({ steps }) => steps.every(({ state }) => state === 'passed') && steps.length > 0);
  const violations = countDetectedViolations(statement.id, new Set(decided.map(({ scenario }) => scenario)));
  const judged = (verdict: StatementVerdict, reason: string) => ({
    statement,
    verdict,
    contradictions,
    reason,
    violations,
  });
  const [first] = contradictions;
  if (first !== undefined) return judged('does not hold', first.when);
  const doubt =
    missingCheck(statement, outcomes) ??
    missingEvidence(statement, outcomes) ??
    doubtDespiteChecks(statement, outcomes, suspected);
  if (doubt !== null) return judged('not tested', doubt);
  if (violations.detected === 0)
    return judged('not proven', 'Its checks passed, but none is known to detect a violation.');
  return judged('holds', '');
}

/** The state of a scenario's first `Then` step. */
function firstOutcomeOf({ steps }: ScenarioOutcome) {
  return steps.find(({ isOutcome }) => isOutcome)?.state;
}

export function contradictionsOf(statement: Statement, outcomes: readonly ScenarioOutcome[]): Contradiction[] {
  const { id, checks, invariants, counterexample } = statement;
  const isViolatedIn = ({ statements, findings }: ScenarioOutcome) =>
    statements.includes(id) && findings.some((finding) => invariants.includes(checkOfFinding(finding) ?? ''));
  const failed = outcomes.filter(
    (outcome) => isViolatedIn(outcome) || checks.some((check) => statesOf(id, check, outcome).includes('failed')),
  );
  const example = outcomes.find(
    (outcome) => outcome.scenario === counterexample?.scenario && firstOutcomeOf(outcome) === 'passed',
  );
  return [
    ...byIssues(id, outcomes),
    ...failed.map((outcome) => ({ when: outcome.reason, outcome })),
    ...(example && counterexample ? [{ when: counterexample.when, outcome: example }] : []),
  ];
}

/**
 * Returns one contradiction for each known issue that contradicts the statement. Issues that need no coincidence come
 * first, and then those that occurred most often. Each contradiction refers to the issue's own scenario if possible,
 * since that reproduces it most reliably.
 */
function byIssues(id: string, outcomes: readonly ScenarioOutcome[]): Contradiction[] {
  const shown = outcomes.flatMap((outcome) =>
    outcome.issues.filter((issue) => contradicts(issue, id)).map((issue) => ({ when: issue.title, issue, outcome })),
  );
  const isOwn = ({ outcome }: Contradiction) => outcome.statements.includes(id);
  const isProof = ({ issue, outcome }: Contradiction) =>
    selectsScenario(issue?.proof?.scenario ?? '', outcome.scenario);
  return [...Map.groupBy(shown, ({ issue }) => issue.id).values()]
    .sort(
      (a, b) =>
        Number(occursWithoutCoincidence(b[0]!.issue)) - Number(occursWithoutCoincidence(a[0]!.issue)) ||
        b.filter(isOwn).length - a.filter(isOwn).length ||
        b.length - a.length,
    )
    .map((same) => same.filter(isOwn).find(isProof) ?? same.find(isOwn) ?? same.find(isProof) ?? same[0]!);
}

function contradicts({ breaks = [], requirement, notReproduced }: KnownIssue, id: string): boolean {
  return notReproduced === undefined && (requirement === id || breaks.includes(id));
}

function statesOf(id: string, check: StatementCheck, { statements, steps }: ScenarioOutcome) {
  return statements.includes(id)
    ? steps.filter((step) => stepPerformsCheck(step, check)).map(({ state }) => state)
    : [];
}

function missingCheck({ id, checks, none }: Statement, outcomes: readonly ScenarioOutcome[]): string | null {
  if (checks.length === 0) return `No scenario checks it${none === undefined ? '' : `: ${none}`}.`;
  // A scenario may repeat a step, such as before and after a fault. The check has passed only if every repetition has.
  const hasPassed = (check: StatementCheck, outcome: ScenarioOutcome) => {
    const states = statesOf(id, check, outcome);
    return states.length > 0 && states.every((state) => state === 'passed');
  };
  const missing = checks.find((check) => !outcomes.some((outcome) => hasPassed(check, outcome)));
  if (missing === undefined) return null;
  const covering = outcomes.filter(({ statements }) => statements.includes(id));
  const ended = covering.find((outcome) => statesOf(id, missing, outcome).length > 0);
  if (ended !== undefined) return `The scenario ${ended.scenario} did not decide it. ${ended.reason}`;
  return covering.length === 0
    ? 'Its scenarios have no result.'
    : `No scenario with its check "${missing[0]}" has a result.`;
}

function missingEvidence({ id, invariants }: Statement, outcomes: readonly ScenarioOutcome[]): string | null {
  const covering = outcomes.filter(({ statements }) => statements.includes(id));
  const lacking = invariants.find(
    (name) => name in stepsByJudgeCheck && covering.every(({ checked }) => checked?.includes(name) === false),
  );
  return lacking === undefined ? null : `Its check ${lacking} had no evidence in any of its scenarios.`;
}

function doubtDespiteChecks(
  { id, counterexample, forbidsLoss }: Statement,
  outcomes: readonly ScenarioOutcome[],
  suspected: readonly KnownIssue[],
): string | null {
  const losing = forbidsLoss && outcomes.find(({ findings }) => findings.some(isLossFinding));
  if (losing) return `Its checks passed, but ${losing.scenario} lost messages for an unknown reason.`;
  const isUntried =
    counterexample &&
    !outcomes.some((outcome) => outcome.scenario === counterexample.scenario && firstOutcomeOf(outcome) === 'failed');
  if (isUntried) return `Its checks passed, but its counterexample ${counterexample.scenario} has no result.`;
  const open = suspected.find((issue) => contradicts(issue, id) && !isRuledOut(issue, outcomes));
  return open ? `Its checks passed, but they do not rule out the known issue ${open.id}.` : null;
}

/** Whether the issue is ruled out, because a scenario passed that the issue would make fail under any timing. */
function isRuledOut({ shows = [] }: KnownIssue, outcomes: readonly ScenarioOutcome[]): boolean {
  const passed = outcomes.filter(({ steps }) => steps.length > 0 && steps.every(({ state }) => state === 'passed'));
  return shows.some(
    (shown) => !shown.sometimes && passed.some(({ scenario }) => isScenarioInSymptom(shown, { id: scenario })),
  );
}

/** The number of statements with each of `statementVerdicts`. */
export function countStatements(statements: readonly JudgedStatement[]): number[] {
  return statementVerdicts.map((wanted) => statements.filter(({ verdict }) => verdict === wanted).length);
}
