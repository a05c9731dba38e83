import type { z } from 'zod';
import type * as schema from './schema.ts';

// The types of `report.json`. `schema.ts` defines and documents the fields; it is imported only for types, so that
// programs that need just the verdict names do not load it.

export { reportSchemaVersion, verdicts } from './verdicts.ts';

type Frozen<T> = T extends object ? { readonly [Key in keyof T]: Frozen<T[Key]> } : T;
type Of<Schema extends z.ZodType> = Frozen<z.infer<Schema>>;

export type RunReport = Of<typeof schema.runReportSchema>;
/**
 * The result of one scenario or outline row. Times are in ms. A scenario that was not run has no steps and starts at 0.
 */
export type ScenarioResult = Of<typeof schema.scenarioSchema>;
/** One of the two runs of a scenario that failed. */
export type ScenarioRun = Of<typeof schema.scenarioRunSchema>;
export type StepResult = Of<typeof schema.stepSchema>;
export type KnownIssueExplanation = NonNullable<StepResult['credit']>;
export type FailureTableView = NonNullable<RunReport['table']>;
export type Loss = Of<typeof schema.lossSchema>;
export type LedgerSummary = Of<typeof schema.ledgerSchema>;
/** One part of a run that was split: `2/4` is `{ index: 2, of: 4 }`. */
export type Shard = Of<typeof schema.shardSchema>;
export type Verdict = ScenarioResult['verdict'];
export type PublishedChange = NonNullable<ScenarioResult['published']>['change'];

/** Something a step saw, attached to the message stream as JSON under `observationMediaType`. */
export type Observation = Of<typeof schema.observationSchema>;
/** The name of the observation which records that servers and clients missed their timeouts for lack of CPU time. */
export const overloadedObservationName = 'overloaded';
export const observationMediaType = 'application/x.switchlab.observation+json';
/** A step that fails attaches its `FailureDetails` as JSON under this type. */
export const failureMediaType = 'application/x.switchlab.failure+json';
/** Each `SetAsideLoss` of the final audit is attached as JSON under this type. */
export const setAsideMediaType = 'application/x.switchlab.set-aside+json';
/** The media type of the attachment that holds a scenario's `ExplainedViolation`s. */
export const explainedViolationsMediaType = 'application/x.switchlab.explainedViolations+json';

/** An error as Cucumber reports it. */
export interface ThrownError {
  readonly type: string;
  readonly message?: string;
}

/**
 * The name of the observation which records that a step of a generated scenario could not be carried out. The
 * observation's value is the step's text.
 */
export const skippedStepObservationName = 'passed over';
