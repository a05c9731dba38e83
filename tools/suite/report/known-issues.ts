import { lte, satisfies } from 'semver';
import {
  type KnownIssue,
  knownIssues,
  type ShownByLog,
  type ShownByScenario,
} from '../../model/known-issues/known-issue.ts';
import { formerTextsOf, sentencesNowOf } from '../../lab/settings/former-steps.ts';
import { titlesOf } from './former-titles.ts';
import type { ScenarioResult, StepResult } from './types.ts';
import { tableLines } from '../../base/text/table.ts';
import { matchesFailure, type Signature } from '../../model/known-issues/signature.ts';
import { detailsOfStep } from './failure-details.ts';

/** The release of a role in one run: `5.3.3`, and whether it is the original and not a build of somebody's. */
export interface TargetRelease {
  readonly role: string;
  readonly version: string;
  readonly original: boolean;
  /** It has the DLedger groups of a run, and is not tested for anything else. */
  readonly isBeside?: boolean;
}

/** An issue that a release of the run has. `mustShow`: a scenario that it always makes fail, and that passes, is a mistake in its file. */
export type IssueHere = KnownIssue & { readonly mustShow: boolean };

/** An issue with an id of its own among the requirements. */
export type Regression = KnownIssue & { readonly requirement: string };

/** Those of a run; a release in another role, or beside one of another kind, has its own. */
export function issuesOf(issues: readonly KnownIssue[], tested: readonly TargetRelease[]): IssueHere[] {
  return issues.flatMap((issue) => {
    const release = affectedRelease(issue, tested);
    if (release === undefined) return [];
    // Of releases before the first one on which it was seen, only the source was read.
    const wasSeen = issue.seen.some((version) => lte(version, release.version));
    return [{ ...issue, mustShow: release.original && wasSeen }];
  });
}

function affectedRelease(
  { role, affected, hits }: KnownIssue,
  tested: readonly TargetRelease[],
): TargetRelease | undefined {
  const isOfDledger = hits.modes.every((mode) => mode === 'dledger');
  const counts = ({ isBeside = false }: TargetRelease) => !isBeside || isOfDledger;
  return tested.find((one) => one.role === role && counts(one) && satisfies(one.version, affected));
}

/** The step that failed, when nothing else did: no second step, and no process that ended by itself. */
function onlyFailure({ verdict, steps }: ScenarioResult): StepResult | null {
  const notPassed = steps.filter(({ status }) => status !== 'PASSED' && status !== 'SKIPPED');
  return verdict === 'fail' && notPassed.length === 1 && notPassed[0]!.status === 'FAILED' ? notPassed[0]! : null;
}

/** The step that met the end of a process, when nothing else failed but the hook that tells of the same end again. */
function onlyExit({ verdict, steps }: ScenarioResult): StepResult | null {
  const [failed, again, ...others] = steps.filter(({ status }) => status !== 'PASSED' && status !== 'SKIPPED');
  const isOne = again?.kind === 'Hook' && again.message === failed!.message && others.length === 0;
  return verdict === 'fail' && isOne && detailsOfStep(failed!).kind === 'process-exit' ? failed! : null;
}

function scenariosOf({ shows = [] }: KnownIssue): ShownByScenario[] {
  return shows.filter((shown) => 'steps' in shown);
}

function marksOf({ shows = [] }: KnownIssue): ShownByLog[] {
  return shows.filter((shown) => 'log' in shown);
}

/** Whether an entry names the scenario, by its title of today or a former one. */
export function namesScenario(
  { requirement, scenario }: ShownByScenario,
  { requirements, rule, name, uri }: Pick<ScenarioResult, 'requirements' | 'rule' | 'name' | 'uri'>,
): boolean {
  if (!requirements.includes(requirement)) return false;
  const rules = titlesOf(uri, rule);
  return titlesOf(uri, name).some((title) => rules.some((one) => `${one} ${title}`.includes(scenario)));
}

/** Whether words of an entry are in the text of a step, in one that it had in a former version, or in what is run for that. */
export function namesStep(words: string, text: string): boolean {
  return [text, ...formerTextsOf(text), ...sentencesNowOf(text)].some((one) => one.includes(words));
}

/** Deadlines were longer then: what comes too late on a quiet machine may have been in time. */
function wasStarved({ observations }: ScenarioResult): boolean {
  return observations.some(({ what }) => what === 'starved');
}

/** The issue that a failure is known for: a signature that names the step comes before one that names a log line. */
function causeOf(
  result: ScenarioResult,
  issues: readonly IssueHere[],
  logsOf: (result: ScenarioResult) => readonly string[],
): IssueHere | undefined {
  const failed = onlyFailure(result);
  const ended = failed ?? onlyExit(result);
  if (ended === null) return undefined;
  const details = detailsOfStep(ended);
  const hasSignature = (failure: readonly Signature[]) => failure.some((one) => matchesFailure(one, details));
  const isShown = (shown: ShownByScenario) =>
    failed !== null &&
    hasSignature(shown.failure) &&
    namesScenario(shown, result) &&
    shown.steps.some((words) => namesStep(words, failed.text));
  const isLogged = ({ log, failure }: ShownByLog) =>
    hasSignature(failure) && logsOf(result).some((lines) => new RegExp(log).test(lines));
  return (
    issues.find((issue) => scenariosOf(issue).some(isShown)) ?? issues.find((issue) => marksOf(issue).some(isLogged))
  );
}

/**
 * A scenario that fails for an issue of its releases `deviates`; one that passes although it must show one fails: its file is wrong.
 * @param logsOf the logs of a scenario's servers, whole
 */
export function applyKnownIssues(
  results: readonly ScenarioResult[],
  issues: readonly IssueHere[],
  logsOf: (result: ScenarioResult) => readonly string[],
): ScenarioResult[] {
  return results.map((result) => {
    const cause = causeOf(result, issues, logsOf);
    if (cause)
      return {
        ...result,
        verdict: 'deviates',
        deviation: `${cause.title} (${cause.references[0]})`,
        knownIssue: cause.id,
      };
    if (result.verdict !== 'pass' || wasStarved(result)) return result;
    const always = (issue: KnownIssue) => scenariosOf(issue).filter(({ sometimes }) => sometimes !== true);
    const wrong = issues.find((one) => one.mustShow && always(one).some((shown) => namesScenario(shown, result)));
    if (!wrong) return result;
    const failure = `A known issue of ${wrong.affected} should make this scenario fail, but it passed. Correct matrix/known-issues/${wrong.id}.yaml.`;
    return { ...result, verdict: 'fail', failure, failureDetails: { kind: 'error', message: failure } };
  });
}

/** In the order of their ids. */
export function regressions(): Regression[] {
  return knownIssues()
    .filter((issue): issue is Regression => issue.requirement !== undefined)
    .sort((a, b) => a.requirement.localeCompare(b.requirement));
}

/** The expression with `@regression` standing for the scenarios of every one. */
export function withRegressionTags(expression: string): string {
  const each = regressions().map(({ requirement }) => `@${requirement}`);
  return expression.replaceAll(/@regression\b/g, `(${each.join(' or ')})`);
}

/** Which of them a run saw, one line each. `text` of a requirement comes from the caller. */
export function renderRegressions(
  results: readonly ScenarioResult[],
  listed: readonly Regression[],
  tested: readonly TargetRelease[],
  text: (requirement: string) => string,
): string {
  const rows = listed.map((one) => {
    const { requirement, affected, fixed, references } = one;
    const own = results.filter(({ requirements }) => requirements.includes(requirement));
    const expected = tested.length === 0 ? '-' : affectedRelease(one, tested) ? 'yes' : 'no';
    const range = `${affected}${fixed === null ? '' : `, fixed in ${fixed}`}`;
    const issues = references.map((url) => `#${url.slice(url.lastIndexOf('/') + 1)}`);
    return [seen(own, one), expected, requirement, range, `${text(requirement)} (${issues.join(' ')})`];
  });
  const releases =
    tested.map(({ role, version }) => `${role} ${version}`).join(', ') || 'no release of Apache RocketMQ';
  const head = ['here', 'expected', 'regression', 'in releases'];
  return [`Known regressions of RocketMQ in ${releases}`, ...tableLines([head, ...rows])].join('\n');
}

function seen(own: readonly ScenarioResult[], { sometimes }: Regression): string {
  const has = (verdict: ScenarioResult['verdict']) => own.some((result) => result.verdict === verdict);
  if (own.length === 0) return 'not tested';
  if (has('fail')) return 'PRESENT, not listed';
  if (has('deviates')) return 'PRESENT';
  if (has('inconclusive')) return 'inconclusive';
  if (has('unsupported')) return 'not supported';
  return sometimes === true ? 'not seen (a race)' : 'absent';
}
