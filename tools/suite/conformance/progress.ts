import type { ScenarioResult } from '../report/types.ts';
import { featureFileText } from '../report/text/feature-file.ts';
import { countVerdicts, reasonOf } from '../report/verdict.ts';
import { counted, secondsText } from '../../base/text/units.ts';
import type { ScenarioEvent } from './runner.ts';
import type { Screen } from './screen.ts';

export interface ExpectedScenario {
  readonly uri: string;
  readonly line: number;
  readonly seconds: number;
}

interface Running extends ExpectedScenario {
  readonly label: string;
  readonly sinceMs: number;
}

interface Options {
  readonly screen: Screen;
  /** The number of scenarios that run in parallel. */
  readonly places: number;
  /** The pace that is assumed until the run has measured its own. Default: `places`. */
  readonly pace?: number;
  readonly verbose: boolean;
  readonly now?: () => number;
}

/** The pace estimate starts at the expected pace, weighted like this many seconds of measurement. */
const paceSeconds = 10;
const tickMs = 1_000;
const keyOf = ({ uri, line }: { readonly uri: string; readonly line: number }) => `${uri}:${line}`;

/** Shows the running scenarios, the failures and the estimated time left, until it is disposed. */
export class RunProgress implements Disposable {
  readonly #options: Options;
  readonly #now: () => number;
  readonly #startMs: number;
  readonly #waiting: Map<string, ExpectedScenario>;
  readonly #running = new Map<string, Running>();
  readonly #through: (ExpectedScenario & { readonly result: ScenarioResult })[] = [];
  readonly #timer: NodeJS.Timeout;

  constructor(expected: readonly ExpectedScenario[], options: Options) {
    this.#options = options;
    this.#now = options.now ?? Date.now;
    this.#startMs = this.#now();
    this.#waiting = new Map(expected.map((one) => [keyOf(one), one]));
    this.#timer = setInterval(() => this.#show(), tickMs).unref();
  }

  onEvent({ what, scenario }: ScenarioEvent): void {
    if (what === 'begins') this.#begins(scenario);
    else this.#ended(scenario);
  }

  #begins(scenario: ScenarioResult): void {
    const key = keyOf(scenario);
    const { seconds = 0 } = this.#waiting.get(key) ?? {};
    this.#waiting.delete(key);
    const { uri, line } = scenario;
    this.#running.set(key, { uri, line, seconds, label: labelOf(scenario), sinceMs: this.#now() });
    this.#show();
  }

  #ended(result: ScenarioResult): void {
    const { seconds = 0 } = this.#running.get(keyOf(result)) ?? {};
    const { uri, line, verdict } = result;
    this.#running.delete(keyOf(result));
    this.#through.push({ uri, line, seconds, result });
    const { screen, verbose } = this.#options;
    const isBad = verdict === 'fail' || verdict === 'inconclusive';
    if (verbose || isBad) screen.say(lineOf(result));
    // The summary has the reason too, so it is printed now only if the summary is far off.
    if (isBad && this.secondsLeft() >= 60) screen.say(`       ${reasonOf(result)}`);
    const isThrough = [...this.#waiting.values(), ...this.#running.values()].every((other) => other.uri !== uri);
    if (isThrough && !verbose)
      screen.say(featureLine(this.#through.flatMap((one) => (one.uri === uri ? one.result : []))));
    this.#show();
  }

  [Symbol.dispose](): void {
    clearInterval(this.#timer);
    this.#options.screen.end();
  }

  /** The first line of a run: its size, parallelism and estimated duration. */
  plan(): string {
    const { places } = this.#options;
    return `${counted(this.#waiting.size, 'scenario')}, ${places} at a time, ${minutes(this.secondsLeft())}`;
  }

  #show(): void {
    const [running, left] = [[...this.#running.values()], this.#waiting.size + this.#running.size];
    if (left === 0) return;
    const all = left + this.#through.length;
    const now = `${this.#through.length} of ${all} done, ${minutes(this.secondsLeft())} left`;
    this.#options.screen.status(
      now,
      running.map(({ label, sinceMs }) => `${Math.round((this.#now() - sinceMs) / 1000)} s  ${label}`),
    );
  }

  /** Estimates from the recorded durations, scaled by the pace of this run. */
  secondsLeft(): number {
    const nowMs = this.#now();
    const running = [...this.#running.values()].map(({ seconds, sinceMs }) => {
      const elapsed = (nowMs - sinceMs) / 1000;
      // Assume that a scenario that is a minute overdue takes another minute.
      return { done: Math.min(seconds, elapsed), left: Math.abs(seconds - elapsed) };
    });
    const waiting = [...this.#waiting.values()].map(({ seconds }) => seconds);
    const done = sum([...this.#through.map(({ seconds }) => seconds), ...running.map((one) => one.done)]);
    const left = [...waiting, ...running.map((one) => one.left)];
    const expected = this.#options.pace ?? this.#options.places;
    const pace = (done + paceSeconds * expected) / ((nowMs - this.#startMs) / 1000 + paceSeconds);
    // The run cannot finish before its longest remaining scenario, which is as slow as the finished ones were.
    const recorded = sum(this.#through.map(({ seconds }) => seconds));
    const slowdown = Math.max(
      1,
      sum(this.#through.map(({ result }) => result.durationMs / 1000)) / (recorded || Infinity),
    );
    return Math.max(sum(left) / pace, ...left.map((seconds) => seconds * slowdown));
  }
}

const sum = (numbers: readonly number[]) => numbers.reduce((total, one) => total + one, 0);

function minutes(seconds: number): string {
  return seconds < 30 ? 'less than a minute' : `about ${Math.round(seconds / 60)} min`;
}

function labelOf({ feature, rule, name }: ScenarioResult): string {
  return [feature, rule, name].filter((part) => part !== '').join(' › ');
}

function wordOf(verdict: string): string {
  return (verdict === 'fail' ? 'FAIL' : verdict).padEnd(6);
}

function lineOf(result: ScenarioResult): string {
  const { uri, line, verdict, durationMs } = result;
  return `${wordOf(verdict)} ${labelOf(result)} (${featureFileText(uri)}:${line}), ${secondsText(durationMs)}`;
}

function featureLine(results: readonly ScenarioResult[]): string {
  const { feature, uri } = results[0]!;
  const isFailed = results.some(({ verdict }) => verdict === 'fail');
  const isPassed = results.every(({ verdict }) => verdict === 'pass');
  const count = isPassed ? counted(results.length, 'scenario') : countVerdicts(results);
  return `${wordOf(isFailed ? 'fail' : isPassed ? 'pass' : 'done')} ${feature} (${featureFileText(uri)}): ${count}`;
}
