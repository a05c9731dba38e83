import type { ScenarioResult } from '../../report/types.ts';
import { featureFileText } from '../../report/text/feature-file.ts';
import { verdictCountsText } from '../../report/verdict.ts';
import { countWithNoun, secondsText } from '../../../base/text/units.ts';
import { estimateText, timeLeftText } from '../../../base/text/estimates.ts';
import { truncateWithEllipsis } from '../../report/text/readable-json.ts';
import type { ScenarioEvent } from '../runner/runner.ts';
import type { Screen } from './screen.ts';

export interface ScenarioWithDuration {
  readonly uri: string;
  readonly line: number;
  readonly seconds: number;
}

interface Running extends ScenarioWithDuration {
  readonly label: string;
  readonly sinceMs: number;
}

interface Options {
  readonly screen: Screen;
  /** The number of scenarios that run in parallel. */
  readonly places: number;
  /**
   * The recorded seconds of scenarios that the run is assumed to complete per second, until it has measured its real
   * pace. Default: `places`.
   */
  readonly pace?: number;
  readonly verbose: boolean;
  readonly isRerun?: boolean;
  readonly now?: () => number;
}

/** The weight of the expected pace in the pace estimate: it counts as much as this many seconds of measurement. */
const paceSeconds = 10;
const labelLengthMax = 50;
const tickMs = 1_000;
const keyOf = ({ uri, line }: { readonly uri: string; readonly line: number }) => `${uri}:${line}`;

/** Shows the running scenarios, the finished features and the estimated time left, until it is disposed. */
export class RunProgress implements Disposable {
  readonly #options: Options;
  readonly #now: () => number;
  readonly #startMs: number;
  readonly #waiting: Map<string, ScenarioWithDuration>;
  readonly #running = new Map<string, Running>();
  readonly #finished: (ScenarioWithDuration & { readonly result: ScenarioResult; readonly took: number })[] = [];
  readonly #steps = new Map<string, string>();
  readonly #listsFeatures: boolean;
  readonly #timer: NodeJS.Timeout;
  /** How many seconds of recorded scenario time the run completes in each real second. */
  #pace: number;
  /** The ratio of the finished scenarios' durations to their recorded ones. */
  #slowdown = 1;

  constructor(expected: readonly ScenarioWithDuration[], options: Options) {
    this.#options = options;
    this.#now = options.now ?? Date.now;
    this.#pace = options.pace ?? options.places;
    this.#startMs = this.#now();
    this.#waiting = new Map(expected.map((scenario) => [keyOf(scenario), scenario]));
    // Do not print a line per feature if there is only one feature, because the run's result follows immediately and
    // would repeat that line.
    this.#listsFeatures = !options.isRerun && new Set(expected.map(({ uri }) => uri)).size > 1;
    this.#timer = setInterval(() => this.#show(), tickMs).unref();
  }

  onEvent(event: ScenarioEvent): void {
    if (event.what === 'step') this.#steps.set(keyOf(event), event.text);
    else if (event.what === 'begins') this.#begins(event.scenario);
    else this.#ended(event.scenario);
  }

  #begins(scenario: ScenarioResult): void {
    const key = keyOf(scenario);
    const { seconds = 0 } = this.#waiting.get(key) ?? {};
    this.#waiting.delete(key);
    const { uri, line } = scenario;
    this.#running.set(key, {
      uri,
      line,
      seconds,
      label: scenario.id ?? truncateWithEllipsis(scenario.name, labelLengthMax),
      sinceMs: this.#now(),
    });
    this.#show();
  }

  #ended(result: ScenarioResult): void {
    const { seconds = 0, sinceMs = this.#now() } = this.#running.get(keyOf(result)) ?? {};
    const { uri, line } = result;
    this.#running.delete(keyOf(result));
    this.#finished.push({ uri, line, seconds, result, took: (this.#now() - sinceMs) / 1000 });
    this.#measurePace();
    const { screen, verbose } = this.#options;
    if (verbose) screen.say(lineOf(result));
    const isFeatureFinished = [...this.#waiting.values(), ...this.#running.values()].every(
      (other) => other.uri !== uri,
    );
    if (isFeatureFinished && !verbose && this.#listsFeatures)
      screen.say(featureLine(this.#finished.flatMap((entry) => (entry.uri === uri ? entry.result : []))));
    this.#show();
  }

  [Symbol.dispose](): void {
    clearInterval(this.#timer);
    this.#options.screen.end();
  }

  /** The first line of a run: its size, parallelism and estimated duration. */
  plan(): string {
    const { places } = this.#options;
    return `${countWithNoun(this.#waiting.size, 'scenario')}, ${Math.min(places, this.#waiting.size)} at a time, ${estimateText(this.secondsLeft())}`;
  }

  #show(): void {
    const running = [...this.#running.values()];
    const left = this.#waiting.size + this.#running.size;
    if (left === 0) return;
    const all = left + this.#finished.length;
    const failed = this.#finished.filter(({ result }) => result.verdict === 'fail').length;
    this.#options.screen.status(
      `${this.#finished.length} of ${all} done, ${failed === 0 ? '' : `${failed} failed, `}${timeLeftText(this.secondsLeft())}`,
      running.map(
        (scenario) =>
          `${scenario.label} (${Math.round(this.#elapsed(scenario))} s), ${this.#steps.get(keyOf(scenario)) ?? 'starting'}`,
      ),
      [left, ...running.slice(0, 1).flatMap((scenario) => [keyOf(scenario), this.#steps.get(keyOf(scenario))])].join(),
    );
  }

  /**
   * Estimates the time left from the recorded durations, scaled by the pace of this run. The pace changes only when a
   * scenario finishes, so that an overdue scenario does not inflate the estimate. Returns zero if every remaining
   * scenario is overdue.
   */
  secondsLeft(): number {
    const left = [
      ...Array.from(this.#waiting.values(), ({ seconds }) => seconds),
      ...Array.from(this.#running.values(), (scenario) => scenario.seconds - this.#done(scenario)),
    ];
    // The run cannot finish before its longest remaining scenario.
    return Math.max(sum(left) / this.#pace, ...left.map((seconds) => seconds * this.#slowdown));
  }

  #measurePace(): void {
    const { places, pace = places } = this.#options;
    const recorded = sum(this.#finished.map(({ seconds }) => seconds));
    this.#slowdown = (sum(this.#finished.map(({ took }) => took)) + paceSeconds) / (recorded + paceSeconds);
    const done = recorded + sum(Array.from(this.#running.values(), (scenario) => this.#done(scenario)));
    this.#pace = (done + paceSeconds * pace) / ((this.#now() - this.#startMs) / 1000 + paceSeconds);
  }

  /** The part of its recorded duration that a running scenario is assumed to have completed. */
  #done(scenario: Running): number {
    return Math.min(scenario.seconds, this.#elapsed(scenario) / this.#slowdown);
  }

  #elapsed({ sinceMs }: Running): number {
    return (this.#now() - sinceMs) / 1000;
  }
}

const sum = (numbers: readonly number[]) => numbers.reduce((total, number) => total + number, 0);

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
  const count = isPassed ? countWithNoun(results.length, 'scenario') : verdictCountsText(results);
  return `${wordOf(isFailed ? 'fail' : isPassed ? 'pass' : 'done')} ${feature} (${featureFileText(uri)}): ${count}`;
}
