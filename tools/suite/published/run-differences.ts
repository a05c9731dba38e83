// Lists how two runs differ. The gate's comparison decides what is worse, with the first run as the baseline.
import { SetupError } from '../../base/errors.ts';
import { matchesEarlierLoss, lossOf, lossText } from '../report/loss.ts';
import { failedStep } from '../report/text/reason.ts';
import { withStableKeys } from '../report/scenarios/scenario-names.ts';
import type { RunReport, ScenarioResult, Verdict } from '../report/types.ts';
import { verdictReasonText } from '../report/verdict.ts';
import { countWithNoun, secondsText } from '../../base/text/units.ts';
import { verdictWords } from '../report/verdicts.ts';
import { baselineOfRun, withBaselineComparison } from './compare.ts';
import { scenarioOutcome } from '../report/run-verdict.ts';
import { type Outcome, worstOutcome } from '../../base/verdict.ts';
import { resultText } from '../../base/text/result.ts';
import { auditNotes } from '../../lab/run/notes.ts';

export interface RunComparison {
  /** `undecided` if the second run is `worse` only because it lacks a result, or because of a loss that timing may explain. */
  readonly outcome: Outcome;
  readonly verdicts: readonly RunDifference<Verdict | null>[];
  readonly observed: readonly RunDifference<string>[];
  readonly durations: readonly RunDifference<number>[];
  /** Losses that the first run did not have, or had in another phase, or had much smaller. */
  readonly losses: readonly RunDifference<string>[];
  /**
   * Whether the second run is worse: it has one of the `losses`, a new failure, or lacks a scenario or a verdict that
   * the first run has.
   */
  readonly worse: boolean;
  /** The scenarios in which the second run is worse. */
  readonly worseIn: readonly string[];
}

/** One difference in one scenario. A null verdict means that the scenario is not in that run. */
export interface RunDifference<T> {
  readonly scenario: string;
  /** What changed: `verdict`, `ms`, or the name of an observation. */
  readonly what: string;
  readonly from: T;
  readonly to: T;
  /** The failure's reason, if the scenario does not pass in the second run. */
  readonly reason?: string;
}

/** A change of duration is reported only if it exceeds this factor. Smaller changes are noise on a shared machine. */
const durationFactor = 1.5;
const durationLeastMs = 2_000;
/**
 * Measurements vary between runs, so only a change by this factor counts. Values below `countsBelow` are counts and
 * must be equal.
 */
const numberFactor = 1.5;
const countsBelow = 10;

export function compareRuns(a: RunReport, b: RunReport): RunComparison {
  if (a.simulated !== b.simulated)
    throw new SetupError(
      `Only ${(a.simulated ? a : b).run} was simulated. Compare two real runs, or two simulated ones.`,
    );
  const before = new Map(withStableKeys(a.scenarios));
  const after = new Map(withStableKeys(b.scenarios));
  const nameOf = (key: string) => {
    const { uri, name } = after.get(key) ?? before.get(key)!;
    return key.startsWith(`${uri}: `) ? key : `${uri}: ${name}`;
  };
  const both = [...before].flatMap(([key, from]) => {
    const to = after.get(key);
    return to === undefined ? [] : [{ name: nameOf(key), from, to }];
  });
  const verdicts = [...new Set([...before.keys(), ...after.keys()])]
    .map((key) => verdictChange(nameOf(key), before.get(key), after.get(key)))
    .filter(({ from, to }) => from !== to);
  const losses = both.flatMap(({ name, from, to }) => lossChange(name, from, to));
  const changed = new Set([...verdicts, ...losses].map(({ scenario }) => scenario));
  const compared = withStableKeys(withBaselineComparison(b.scenarios, baselineOfRun(a), b.buildIssues));
  const outcomes = new Map(compared.map(([key, result]) => [key, scenarioOutcome(result, { failOn: ['new'] })]));
  const isWorse = ([key, outcome]: [string, Outcome]) =>
    outcome === 'failed' || (outcome === 'undecided' && before.has(key) && changed.has(nameOf(key)));
  const missing = [...before.keys()].filter((key) => !after.has(key));
  const worse = new Map([...outcomes].filter(isWorse).concat(missing.map((key) => [key, 'undecided'])));
  const worseIn = [...worse.keys()].map(nameOf);
  return {
    outcome: worstOutcome([...worse.values()]),
    verdicts,
    losses,
    observed: both.flatMap(({ name, from, to }) => [
      ...failureChange(name, from, to),
      ...observedChanges(name, from, to),
    ]),
    durations: both
      .filter(({ from, to }) => differs(from.durationMs, to.durationMs, durationFactor, durationLeastMs))
      .map(({ name, from, to }) => ({ scenario: name, what: 'ms', from: from.durationMs, to: to.durationMs })),
    worse: worseIn.length > 0,
    worseIn,
  };
}

function verdictChange(scenario: string, a?: ScenarioResult, b?: ScenarioResult): RunDifference<Verdict | null> {
  const change = { scenario, what: 'verdict', from: a?.verdict ?? null, to: b?.verdict ?? null };
  return b === undefined || b.verdict === 'pass' ? change : { ...change, reason: verdictReasonText(b) };
}

function lossChange(scenario: string, a: ScenarioResult, b: ScenarioResult): RunDifference<string>[] {
  const before = lossOf(a).parts;
  const after = lossOf(b).parts;
  if (after.every((part) => matchesEarlierLoss(part, before))) return [];
  return [{ scenario, what: 'lost', from: lossText(before) || 'none', to: lossText(after) }];
}

export function renderComparison(
  { outcome, verdicts, losses, observed, durations, worseIn }: RunComparison,
  isSimulated = false,
): string {
  const worse = verdicts.filter(({ scenario }) => worseIn.includes(scenario));
  const rest = verdicts.filter((verdict) => !worse.includes(verdict));
  const others = worseIn.filter((name) => [...worse, ...losses].every(({ scenario }) => scenario !== name));
  const word = (verdict: Verdict | null) => (verdict === null ? 'not in this run' : verdictWords[verdict]);
  const result = ({ scenario, from, to, reason }: RunDifference<Verdict | null>) =>
    `  ${word(from)} -> ${word(to)}  ${scenario}${reason === undefined ? '' : `\n    ${reason}`}`;
  const part = (title: string, lines: readonly string[]) => (lines.length === 0 ? [] : [[title, ...lines].join('\n')]);
  const details = [
    ...part('Worse', [...worse.map(result), ...others.map((name) => `  fails differently, or was edited    ${name}`)]),
    ...part(
      'More lost messages',
      losses.map(({ scenario, from, to }) => `  ${from} -> ${to}  ${scenario}`),
    ),
    ...part('Better, or new', rest.map(result)),
    ...part(
      'Changed observations',
      observed.map(({ scenario, what, from, to }) => `  ${labelOf(what)}: ${from} -> ${to}  ${scenario}`),
    ),
    ...part(
      'Time taken',
      durations.map(({ scenario, from, to }) => `  ${secondsText(from)} -> ${secondsText(to)}  ${scenario}`),
    ),
  ];
  return resultText({
    // What got worse comes last, next to the verdict.
    details: details.reverse(),
    verdict:
      (isSimulated ? 'In simulation: ' : '') +
      answerOf(outcome, worseIn.length, verdicts.length + observed.length + durations.length),
    notTested: ['other seeds, with which a race can end differently'],
    next: [
      worseIn.length > 0
        ? "Open the second run's report.html, which has the command that repeats each failure."
        : 'Use the second run as the --baseline of later runs.',
    ],
  });
}

function answerOf(outcome: Outcome, worse: number, changes: number): string {
  const some = countWithNoun(worse, 'scenario');
  if (outcome === 'failed') return `The second run is worse: ${some} got a worse result, or did not run.`;
  if (outcome === 'undecided') return `The second run may be worse: ${some} did not run, or could not be compared.`;
  return changes === 0 ? 'The runs do not differ.' : 'Nothing got worse in the second run.';
}

/** Display names of observations. A failure whose cause changed is labelled with its verdict. */
const labels: Readonly<Record<string, string>> = {
  ...verdictWords,
  ledger: 'messages sent',
  starved: 'machine delay, ms',
  switches: 'fails over',
};

function labelOf(what: string): string {
  return labels[what] ?? what;
}

/** Detects an unchanged verdict with a different cause: another step, another violated check or another known issue. */
function failureChange(scenario: string, a: ScenarioResult, b: ScenarioResult): RunDifference<string>[] {
  if (a.verdict !== b.verdict) return [];
  const at = stepOfFailure(a);
  const atNow = stepOfFailure(b);
  if (at === atNow && rulesOf(a) === rulesOf(b)) return [];
  const text = (result: ScenarioResult, step: string) =>
    [step === '' ? '' : `at "${step}"`, rulesOf(result)].filter((part) => part !== '').join(', ');
  return [{ scenario, what: a.verdict, from: text(a, at), to: text(b, atNow) }];
}

function stepOfFailure(result: ScenarioResult): string {
  const failed = failedStep(result);
  return failed === null ? '' : failed.text || failed.keyword;
}

function rulesOf({ broken, deviation }: ScenarioResult): string {
  return [...broken.map(({ check }) => check), ...(deviation === null ? [] : [deviation])].join(', ');
}

function observedChanges(scenario: string, a: ScenarioResult, b: ScenarioResult): RunDifference<string>[] {
  const last = ({ observations }: ScenarioResult) => new Map(observations.map(({ what, value }) => [what, value]));
  const before = last(a);
  const after = last(b);
  return [...new Set([...before.keys(), ...after.keys()])].flatMap((what) => {
    const from = before.get(what);
    const to = after.get(what);
    // The list of faults repeats other observations.
    if (from === to || what === auditNotes.faults) return [];
    const areMeasured = typeof from === 'number' && typeof to === 'number' && Math.min(from, to) >= countsBelow;
    if (areMeasured && !differs(from, to, numberFactor, 0)) return [];
    return [{ scenario, what, from: String(from ?? 'not seen'), to: String(to ?? 'not seen') }];
  });
}

function differs(a: number, b: number, factor: number, least: number): boolean {
  const [low, high] = a < b ? [a, b] : [b, a];
  return high - low > least && high > low * factor;
}
