import type { GherkinDocument } from '@cucumber/messages';
import { readJsonLines } from './evidence.ts';
import {
  failureMediaType,
  type Observation,
  observationMediaType,
  type ScenarioResult,
  type StepResult,
  type ThrownError,
  setAsideMediaType,
} from './types.ts';
import { failedSteps, failureFieldsOf, worstVerdict, auditStep, markStepFailed } from './decide.ts';
import { scenarioId, scenarioTags } from './scenarios/scenario-ids.ts';
import { verdictOfFailure, wasOverloaded } from './verdict-of-error.ts';
import { describeScenarioError, isScenarioError } from './invalid-scenario.ts';
import type { FailureDetails } from '../../base/failure.ts';
import type { SetAsideLoss } from '../../lab/audit/known-losses.ts';

/** The file in a run's folder that holds its Cucumber messages, one JSON envelope per line. */
export const cucumberMessagesFile = 'messages.ndjson';
/** The file that holds the Cucumber messages of the reruns. */
export const rerunMessagesFile = 'messages-again.ndjson';

// The parts of Cucumber's message protocol (version 32) that verdicts need.
interface Timestamp {
  readonly seconds: number;
  readonly nanos: number;
}
interface Tagged {
  readonly name: string;
}
interface ScenarioNode {
  readonly id: string;
  readonly steps: readonly { readonly id: string; readonly keyword: string }[];
}
interface FeatureChild {
  readonly rule?: { readonly name: string; readonly children: readonly FeatureChild[] };
  readonly background?: ScenarioNode;
  readonly scenario?: ScenarioNode;
}
interface Pickle {
  readonly id: string;
  readonly uri: string;
  readonly name: string;
  readonly location?: { readonly line: number };
  readonly astNodeIds: readonly string[];
  readonly tags: readonly Tagged[];
  readonly steps: readonly {
    readonly id: string;
    readonly text: string;
    readonly type?: string;
    readonly astNodeIds: readonly string[];
  }[];
}
interface StepFinished {
  readonly testCaseStartedId: string;
  readonly testStepId: string;
  readonly timestamp: Timestamp;
  readonly testStepResult: {
    readonly duration: Timestamp;
    readonly status: StepResult['status'];
    readonly message?: string;
    readonly exception?: ThrownError;
  };
}
export interface MessageEnvelope {
  readonly gherkinDocument?: {
    readonly uri?: string;
    readonly feature?: { readonly name: string; readonly children: readonly FeatureChild[] };
  };
  readonly pickle?: Pickle;
  readonly testCase?: {
    readonly id: string;
    readonly pickleId: string;
    readonly testSteps: readonly { readonly id: string; readonly pickleStepId?: string }[];
  };
  readonly testCaseStarted?: { readonly id: string; readonly testCaseId: string; readonly timestamp: Timestamp };
  readonly testStepFinished?: StepFinished;
  readonly testCaseFinished?: { readonly testCaseStartedId: string; readonly timestamp: Timestamp };
  readonly testRunFinished?: { readonly exception?: { readonly type: string; readonly message?: string } };
  readonly attachment?: {
    readonly testCaseStartedId?: string;
    readonly testStepId?: string;
    readonly mediaType: string;
    readonly body: string;
  };
}

const toMs = ({ seconds, nanos }: Timestamp) => seconds * 1000 + nanos / 1e6;

interface Place {
  readonly feature: string;
  readonly rule: string;
}

/** The step that the scenario at `uri` and `line` has just started. */
export interface StartedStep {
  readonly uri: string;
  readonly line: number;
  readonly text: string;
}

export class CucumberMessageCollector {
  readonly #places = new Map<string, Place>();
  readonly #documents = new Map<string | undefined, GherkinDocument>();
  readonly #keywords = new Map<string, string>();
  readonly #pickles = new Map<string, Pickle>();
  readonly #cases = new Map<string, NonNullable<MessageEnvelope['testCase']>>();
  readonly #started = new Map<string, NonNullable<MessageEnvelope['testCaseStarted']>>();
  readonly #finishedMs = new Map<string, number>();
  readonly #steps = new Map<string, StepFinished[]>();
  readonly #observations = new Map<string, Observation[]>();
  readonly #setAside = new Map<string, SetAsideLoss[]>();
  /** The details of each failed step, by `stepKey`. */
  readonly #failures = new Map<string, FailureDetails>();
  /** The error that stopped the runner early, if any. */
  #exception: string | null = null;

  add(envelope: MessageEnvelope): void {
    const { gherkinDocument, pickle, testCase, attachment } = envelope;
    const { testCaseStarted, testStepFinished, testCaseFinished, testRunFinished } = envelope;
    if (gherkinDocument?.feature) this.#place(gherkinDocument.feature.children, gherkinDocument.feature.name, '');
    if (gherkinDocument) this.#documents.set(gherkinDocument.uri, gherkinDocument as GherkinDocument);
    if (pickle) this.#pickles.set(pickle.id, pickle);
    if (testCase) this.#cases.set(testCase.id, testCase);
    if (testCaseStarted) this.#started.set(testCaseStarted.id, testCaseStarted);
    if (testStepFinished) push(this.#steps, testStepFinished.testCaseStartedId, testStepFinished);
    if (testCaseFinished) this.#finishedMs.set(testCaseFinished.testCaseStartedId, toMs(testCaseFinished.timestamp));
    if (testRunFinished?.exception)
      this.#exception = testRunFinished.exception.message ?? testRunFinished.exception.type;
    if (attachment?.mediaType === observationMediaType && attachment.testCaseStartedId) {
      push(this.#observations, attachment.testCaseStartedId, JSON.parse(attachment.body) as Observation);
    }
    if (attachment?.mediaType === setAsideMediaType)
      push(this.#setAside, attachment.testCaseStartedId!, JSON.parse(attachment.body) as SetAsideLoss);
    if (attachment?.mediaType === failureMediaType)
      this.#failures.set(stepKey(attachment), JSON.parse(attachment.body) as FailureDetails);
  }

  resultOf(testCaseStartedId: string): ScenarioResult {
    return this.#result(this.#started.get(testCaseStartedId)!);
  }

  startedStep({ testCaseStartedId, testStepId }: Pick<StepFinished, 'testCaseStartedId' | 'testStepId'>): StartedStep {
    const { pickleId, testSteps } = this.#cases.get(this.#started.get(testCaseStartedId)!.testCaseId)!;
    const { uri, location, steps } = this.#pickles.get(pickleId)!;
    const position = testSteps.findIndex(({ id }) => id === testStepId);
    const index = steps.findIndex(({ id }) => id === testSteps[position]!.pickleStepId);
    const hook = position === 0 ? 'starting' : 'final audit';
    const text = index === -1 ? hook : `step ${index + 1} of ${steps.length}: ${steps[index]!.text}`;
    return { uri, line: location?.line ?? 0, text };
  }

  results(): ScenarioResult[] {
    const begun = new Set([...this.#started.values()].map(({ testCaseId }) => testCaseId));
    const left = [...this.#cases.values()].filter(({ id }) => !begun.has(id));
    return [
      ...[...this.#started.values()].map((started) => this.#result(started)),
      ...left.map((testCase) => this.#notRun(testCase)),
    ];
  }

  #place(children: readonly FeatureChild[], feature: string, rule: string): void {
    for (const child of children) {
      if (child.rule) this.#place(child.rule.children, feature, child.rule.name);
      const node = child.scenario ?? child.background;
      if (!node) continue;
      this.#places.set(node.id, { feature, rule });
      for (const step of node.steps) this.#keywords.set(step.id, step.keyword.trim());
    }
  }

  #result(started: NonNullable<MessageEnvelope['testCaseStarted']>): ScenarioResult {
    const testCase = this.#cases.get(started.testCaseId)!;
    const pickle = this.#pickles.get(testCase.pickleId)!;
    const observations = this.#observations.get(started.id) ?? [];
    const isOverloaded = wasOverloaded({ observations });
    const steps = (this.#steps.get(started.id) ?? []).map((step) => this.#step(step, testCase, pickle, isOverloaded));
    for (const { atMs, details } of this.#setAside.get(started.id) ?? [])
      steps.push(markStepFailed(auditStep(atMs), details, 'fail'));
    const failed = failedSteps(steps);
    const realStartMs = toMs(started.timestamp);
    // The first hook of a simulated scenario sets the clock back. Its evidence has simulated times, and only its
    // duration is real.
    const startedMs = Math.min(realStartMs, steps[0]?.endedMs ?? Infinity);
    const endedMs = this.#finishedMs.get(started.id);
    const { failureDetails: _notRun, ...scenario } = this.#notRun(testCase);
    const result = { ...scenario, startedMs, durationMs: (endedMs ?? realStartMs) - realStartMs, steps, observations };
    if (failed.length > 0) return { ...result, verdict: worstVerdict(failed), ...failureFieldsOf(failed[0]!) };
    if (endedMs === undefined) return { ...result, ...labFailure(`never finished${this.#because()}`) };
    return { ...result, verdict: 'pass', failure: null };
  }

  /**
   * Returns the result of a scenario that never started. `#result` also uses it as the base for scenarios that did
   * start.
   */
  #notRun({ pickleId }: NonNullable<MessageEnvelope['testCase']>): ScenarioResult {
    const pickle = this.#pickles.get(pickleId)!;
    const place = this.#places.get(pickle.astNodeIds[0]!) ?? { feature: pickle.uri, rule: '' };
    const document = this.#documents.get(pickle.uri);
    const id = document && scenarioId(document, pickle);
    const tags = scenarioTags(document, pickle);
    return {
      ...(id === undefined ? {} : { id }),
      uri: pickle.uri,
      line: pickle.location?.line ?? 0,
      feature: place.feature,
      rule: place.rule,
      name: pickle.name,
      requirements: tags.map((tag) => tag.slice(1)).filter((tag) => tag.startsWith('CTL-')),
      tags,
      verdict: 'inconclusive',
      startedMs: 0,
      durationMs: 0,
      steps: [],
      observations: [],
      ...labFailure(`not run${this.#because()}`),
      deviation: null,
      evidence: null,
      ledger: null,
      broken: [],
      asked: [],
    };
  }

  #because(): string {
    return this.#exception === null ? '' : `, because the runner exited early: ${this.#exception}`;
  }

  #step(
    step: StepFinished,
    testCase: NonNullable<MessageEnvelope['testCase']>,
    pickle: Pickle,
    isOverloaded: boolean,
  ): StepResult {
    const pickleStepId = testCase.testSteps.find(({ id }) => id === step.testStepId)?.pickleStepId;
    const pickleStep = pickle.steps.find(({ id }) => id === pickleStepId);
    const { status, exception } = step.testStepResult;
    const details = this.#detailsOf(step);
    const hasFailed = status !== 'PASSED' && status !== 'SKIPPED';
    return {
      kind: pickleStep?.type ?? 'Hook',
      keyword: pickleStep ? (this.#keywords.get(pickleStep.astNodeIds[0]!) ?? '') : 'Hook',
      text: pickleStep?.text ?? '',
      status,
      endedMs: toMs(step.timestamp),
      // A hook that switches to the simulated clock can end before it began.
      durationMs: Math.max(0, toMs(step.testStepResult.duration)),
      message: step.testStepResult.message ?? null,
      ...(hasFailed && {
        // Cucumber's own failures, such as the timeout of a step, attach no details.
        failureDetails: details ?? { kind: 'error', message: exception?.message ?? status },
        verdict: verdictOfFailure(exception, details, isOverloaded),
      }),
    };
  }

  #detailsOf(step: StepFinished): FailureDetails | undefined {
    const { exception } = step.testStepResult;
    if (exception !== undefined && isScenarioError(exception))
      return { kind: 'invalid-scenario', message: describeScenarioError(exception) };
    return this.#failures.get(stepKey(step));
  }
}

function stepKey(step: { readonly testCaseStartedId?: string; readonly testStepId?: string }): string {
  return `${step.testCaseStartedId} ${step.testStepId}`;
}

function labFailure(message: string): Pick<ScenarioResult, 'failure' | 'failureDetails'> {
  return { failure: message, failureDetails: { kind: 'error', message } };
}

function push<T>(map: Map<string, T[]>, key: string, value: T): void {
  const list = map.get(key);
  if (list) list.push(value);
  else map.set(key, [value]);
}

/**
 * Reads a Cucumber `message` file (NDJSON) into one result per pickle, in order of start; those that were not run come
 * last.
 */
export function readScenarioResults(file: string): ScenarioResult[] {
  const stream = new CucumberMessageCollector();
  for (const envelope of readJsonLines<MessageEnvelope>(file)) stream.add(envelope);
  return stream.results();
}
