// Gives a statement its verdict. Runs and published results share these rules:
//
// - A failure that a known issue explains counts against the statements that the issue contradicts.
// - Any other failure counts against the statements that name the violated check of the judge, or the failed step.
// - A statement holds only if each of its checks passed. A scenario that ended before a check says nothing about it.
// - It is not proven unless one of the scenarios that ran is known to detect a violation of it.
import { namesScenario } from '../../../lab/judge/credit/credit.ts';
import { isGrave, type KnownIssue } from '../../../model/known-issues/known-issue.ts';
import { refersTo } from '../../../model/known-issues/signature.ts';
import { type Check, performs, type Section, type Statement, statementSections, stepsAssertingIt } from './sections.ts';
import { type Proof, proofOf } from './proof.ts';
import type { StepText } from './step-ids.ts';
import { checkOfFinding, isLossFinding } from '../findings.ts';

export const statementVerdicts = ['holds', 'does not hold', 'not proven', 'not tested'] as const;
export type StatementVerdict = (typeof statementVerdicts)[number];

/** What one run of a scenario showed. */
export interface Outcome {
  /** Its id, or else its title. */
  readonly scenario: string;
  /** The ids of the statements among its tags. */
  readonly statements: readonly string[];
  /** `failed` excludes failures that are inconclusive or explained, which are `undecided`. */
  readonly steps: readonly (StepText & { readonly state: 'passed' | 'failed' | 'undecided' })[];
  /** The known issues that showed, in a step or in the final audit. */
  readonly issues: readonly KnownIssue[];
  /** The failures that no known issue explains, from `findingsOf`. */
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
  readonly outcome: Outcome;
}

export interface JudgedStatement {
  readonly statement: Statement;
  readonly verdict: StatementVerdict;
  /** One for each cause, the most telling first. Empty unless the statement does not hold. */
  readonly contradictions: readonly Contradiction[];
  /** Why it does not hold, is not proven or was not tested. Empty if it holds. */
  readonly reason: string;
  readonly violations: Proof;
}

/** @param suspected the known issues that the build is taken to have */
export function judgeSections(
  outcomes: readonly Outcome[],
  suspected: readonly KnownIssue[],
): Section<JudgedStatement>[] {
  return statementSections().map(({ title, original, statements }) => ({
    title,
    original,
    statements: statements.map((statement) => judge(statement, outcomes, suspected)),
  }));
}

function judge(statement: Statement, outcomes: readonly Outcome[], suspected: readonly KnownIssue[]): JudgedStatement {
  const contradictions = contradictionsOf(statement, outcomes);
  const decided = outcomes.filter(({ steps }) => steps.every(({ state }) => state === 'passed') && steps.length > 0);
  const violations = proofOf(statement.id, new Set(decided.map(({ scenario }) => scenario)));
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
function firstOutcomeOf({ steps }: Outcome) {
  return steps.find(({ isOutcome }) => isOutcome)?.state;
}

export function contradictionsOf(statement: Statement, outcomes: readonly Outcome[]): Contradiction[] {
  const { id, checks, invariants, counterexample } = statement;
  const isViolatedIn = ({ statements, findings }: Outcome) =>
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
 * An issue that needs no coincidence comes first, and then the one that showed most often. Each names its own scenario
 * if possible, since that reproduces it most reliably.
 */
function byIssues(id: string, outcomes: readonly Outcome[]): Contradiction[] {
  const shown = outcomes.flatMap((outcome) =>
    outcome.issues.filter((issue) => contradicts(issue, id)).map((issue) => ({ when: issue.title, issue, outcome })),
  );
  const isOwn = ({ outcome }: Contradiction) => outcome.statements.includes(id);
  const isProof = ({ issue, outcome }: Contradiction) => refersTo(issue?.proof?.scenario ?? '', outcome.scenario);
  return [...Map.groupBy(shown, ({ issue }) => issue.id).values()]
    .sort(
      (a, b) =>
        Number(isGrave(b[0]!.issue)) - Number(isGrave(a[0]!.issue)) ||
        b.filter(isOwn).length - a.filter(isOwn).length ||
        b.length - a.length,
    )
    .map((same) => same.filter(isOwn).find(isProof) ?? same.find(isOwn) ?? same.find(isProof) ?? same[0]!);
}

function contradicts({ breaks = [], requirement, notReproduced }: KnownIssue, id: string): boolean {
  return notReproduced === undefined && (requirement === id || breaks.includes(id));
}

function statesOf(id: string, check: Check, { statements, steps }: Outcome) {
  return statements.includes(id) ? steps.filter((step) => performs(step, check)).map(({ state }) => state) : [];
}

function missingCheck({ id, checks, none }: Statement, outcomes: readonly Outcome[]): string | null {
  if (checks.length === 0) return `No scenario checks it${none === undefined ? '' : `: ${none}`}.`;
  // A scenario may repeat a step, such as before and after a fault. The check has passed only if every repetition has.
  const hasPassed = (check: Check, outcome: Outcome) => {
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

function missingEvidence({ id, invariants }: Statement, outcomes: readonly Outcome[]): string | null {
  const covering = outcomes.filter(({ statements }) => statements.includes(id));
  const lacking = invariants.find(
    (name) => name in stepsAssertingIt && covering.every(({ checked }) => checked?.includes(name) === false),
  );
  return lacking === undefined ? null : `Its check ${lacking} had no evidence in any of its scenarios.`;
}

function doubtDespiteChecks(
  { id, counterexample, forbidsLoss }: Statement,
  outcomes: readonly Outcome[],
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

/** Whether a scenario passed that the issue would have failed under any timing. */
function isRuledOut({ shows = [] }: KnownIssue, outcomes: readonly Outcome[]): boolean {
  const passed = outcomes.filter(({ steps }) => steps.length > 0 && steps.every(({ state }) => state === 'passed'));
  return shows.some(
    (shown) => !shown.sometimes && passed.some(({ scenario }) => namesScenario(shown, { id: scenario })),
  );
}

/** The number of statements with each of `statementVerdicts`. */
export function countStatements(statements: readonly JudgedStatement[]): number[] {
  return statementVerdicts.map((wanted) => statements.filter(({ verdict }) => verdict === wanted).length);
}
