import { lte, satisfies } from 'semver';
import { type KnownIssue, knownIssues, releaseMayHaveIssue } from '../../model/known-issues/known-issue.ts';
import type { ProcessEvidence } from '../../lab/judge/credit/issue-evidence.ts';
import { explainingIssuesByStep } from './credit.ts';
import { failedSteps, failureFieldsOf, isExplained, worstVerdict } from './decide.ts';
import type { ScenarioResult } from './types.ts';
import { tableLines } from '../../base/text/table.ts';
import { isScenarioInSymptom } from '../../lab/judge/credit/credit.ts';
import { auditNotes } from '../../lab/run/notes.ts';

/** The release that runs one role. `original` is true for Apache's own release, and false for a custom build. */
export interface TargetRelease {
  readonly role: string;
  readonly version: string;
  readonly original: boolean;
  /**
   * True if the group under test runs another release, and this one runs only the DLedger groups beside it. Then only
   * this release's DLedger issues apply.
   */
  readonly isBeside?: boolean;
}

/** A known issue that affects a release of the run. */
export type ApplicableIssue = KnownIssue & {
  /** If true, a scenario that the issue always breaks must fail. If that scenario passes, the issue's file is wrong. */
  readonly mustShow: boolean;
  /**
   * True if the release is a custom build, or is newer than all releases that were checked, so that the issue may have
   * been fixed in it.
   */
  readonly isPresumed: boolean;
};

/** A known issue that has its own requirement id. */
export type Regression = KnownIssue & { readonly requirement: string };

export function applicableIssues(issues: readonly KnownIssue[], tested: readonly TargetRelease[]): ApplicableIssue[] {
  return issues.flatMap((issue) => {
    const release = affectedRelease(issue, tested);
    if (release === undefined) return [];
    // For releases older than the first on which the issue was observed, the only evidence is the source code.
    const wasSeen = issue.seen.some((version) => lte(version, release.version));
    const isPresumed = !release.original || !satisfies(release.version, issue.affected);
    return [{ ...issue, mustShow: wasSeen && !isPresumed, isPresumed: isPresumed && release.isBeside !== true }];
  });
}

function affectedRelease(issue: KnownIssue, tested: readonly TargetRelease[]): TargetRelease | undefined {
  const { role, hits } = issue;
  const isOfDledger = hits.modes.every((mode) => mode === 'dledger');
  const counts = ({ isBeside = false }: TargetRelease) => !isBeside || isOfDledger;
  return tested.find((target) => target.role === role && counts(target) && releaseMayHaveIssue(target.version, issue));
}

/**
 * Matches failed scenarios against known issues. A scenario whose failures are all explained by issues of its releases
 * gets the verdict `deviates`. Otherwise the unexplained failures decide its verdict.
 * @param processesOf returns the settings and logs of a scenario's servers
 */
export function applyKnownIssues(
  results: readonly ScenarioResult[],
  issues: readonly ApplicableIssue[],
  processesOf: (result: ScenarioResult) => readonly ProcessEvidence[],
): ScenarioResult[] {
  const judged = results.map((result) => {
    if (result.verdict === 'pass') return withAbsentIssues(result, issues);
    return result.verdict === 'fail' && issues.length > 0 ? credited(result, issues, processesOf(result)) : result;
  });
  return judged.map(withNotedIssues);
}

function credited(
  result: ScenarioResult,
  issues: readonly ApplicableIssue[],
  processes: readonly ProcessEvidence[],
): ScenarioResult {
  const credits = explainingIssuesByStep(result, issues, processes);
  const knownIssues = [...new Set([...credits.values()].flatMap((credit) => credit.issues))];
  if (knownIssues.length === 0) return result;
  const steps = result.steps.map((step) => (credits.has(step) ? { ...step, credit: credits.get(step)! } : step));
  const unexplained = failedSteps(steps).filter((step) => !isExplained(step));
  if (unexplained.length > 0)
    return { ...result, steps, verdict: worstVerdict(unexplained), ...failureFieldsOf(unexplained[0]!), knownIssues };
  return { ...result, steps, ...deviationOf(issues.find(({ id }) => id === knownIssues[0])!), knownIssues };
}

function deviationOf({ id, title, references }: KnownIssue) {
  return { verdict: 'deviates', deviation: `${title} (${references[0]})`, knownIssue: id } as const;
}

/**
 * Adds the known issues that the final audit noted in order to continue. A check has failed for each, so the scenario
 * has not passed.
 */
export function withNotedIssues(result: ScenarioResult): ScenarioResult {
  const notes = result.observations.filter(({ what }) => what === auditNotes.knownIssue);
  const noted = notes.flatMap(({ value }) => knownIssues().find(({ id }) => id === value) ?? []);
  if (noted.length === 0) return result;
  const all = new Set([...(result.knownIssues ?? []), ...noted.map(({ id }) => id)]);
  return { ...result, ...(result.verdict === 'pass' && deviationOf(noted[0]!)), knownIssues: [...all] };
}

/**
 * Checks a passed scenario against the issues that should have made it fail. If such an issue has `mustShow`, the
 * scenario fails, because that issue's file is then wrong.
 */
function withAbsentIssues(result: ScenarioResult, issues: readonly ApplicableIssue[]): ScenarioResult {
  // Deadlines are extended on a starved machine, so an issue that causes a timeout may not have shown.
  if (result.observations.some(({ what }) => what === 'starved')) return result;
  const absent = issues.filter(({ shows = [] }) =>
    shows.some((shown) => !shown.sometimes && isScenarioInSymptom(shown, result)),
  );
  const wrong = absent.find(({ mustShow }) => mustShow);
  if (wrong !== undefined) {
    const failure = `A known issue of ${wrong.affected} should make this scenario fail, but it passed. Correct matrix/known-issues/${wrong.id}.yaml.`;
    return { ...result, verdict: 'fail', failure, failureDetails: { kind: 'error', message: failure } };
  }
  const absentIssues = absent.filter(({ isPresumed }) => isPresumed).map(({ id }) => id);
  return absentIssues.length === 0 ? result : { ...result, absentIssues };
}

export function knownRegressions(): Regression[] {
  return knownIssues()
    .filter((issue): issue is Regression => issue.requirement !== undefined)
    .sort((a, b) => a.requirement.localeCompare(b.requirement));
}

export function expandRegressionTag(expression: string): string {
  const each = knownRegressions().map(({ requirement }) => `@${requirement}`);
  return expression.replaceAll(/@regression\b/g, `(${each.join(' or ')})`);
}

export function renderRegressions(
  results: readonly ScenarioResult[],
  listed: readonly Regression[],
  tested: readonly TargetRelease[],
  text: (requirement: string) => string,
): string {
  const rows = listed.map((issue) => {
    const { requirement, affected, fixed, references } = issue;
    const covering = results.filter(({ requirements }) => requirements.includes(requirement));
    const expected = tested.length === 0 ? '-' : affectedRelease(issue, tested) ? 'yes' : 'no';
    const range = `${affected}${fixed === null ? '' : `, fixed in ${fixed}`}`;
    const issues = references.map((url) => `#${url.slice(url.lastIndexOf('/') + 1)}`);
    return [seen(covering, issue), expected, requirement, range, `${text(requirement)} (${issues.join(' ')})`];
  });
  const releases =
    tested.map(({ role, version }) => `${role} ${version}`).join(', ') || 'no release of Apache RocketMQ';
  const head = ['here', 'expected', 'regression', 'in releases'];
  return [`Known regressions of RocketMQ in ${releases}`, ...tableLines([head, ...rows])].join('\n');
}

function seen(covering: readonly ScenarioResult[], { sometimes }: Regression): string {
  const has = (verdict: ScenarioResult['verdict']) => covering.some((result) => result.verdict === verdict);
  if (covering.length === 0) return 'not tested';
  if (has('fail')) return 'PRESENT, not listed';
  if (has('deviates')) return 'PRESENT';
  if (has('inconclusive')) return 'inconclusive';
  if (has('unsupported')) return 'not supported';
  return sometimes === true ? 'not seen (a race)' : 'absent';
}
