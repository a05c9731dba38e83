import {
  After,
  Before,
  BeforeStep,
  Status,
  setDefaultTimeout,
  setDefinitionFunctionWrapper,
  World,
} from '@cucumber/cucumber';
import { PickleStepType } from '@cucumber/messages';
import type { SwitchlabWorld } from './world.ts';
import { failureDetails, ProcessExit } from '../../tools/base/errors.ts';
import { needsFailpoints } from '../../tools/lab/faults/failpoint-faults.ts';
import { hasDiskFault } from '../../tools/lab/faults/faults.ts';
import { fullDiskFailure, isFullDiskFailure } from '../../tools/lab/machine/full-disk.ts';
import { failureMediaType } from '../../tools/suite/report/types.ts';
import { scenarioId, scenarioTags } from '../../tools/suite/report/scenarios/scenario-ids.ts';
import { runStepWithTraits, type StepFunction } from './declared-step.ts';
import { endSimulation } from './host.ts';
import type { StepDeclaration } from './traits.ts';
import { isSafetyFailure } from '../../tools/lab/judge/checks.ts';

// Every wait has its own deadline from the profile. This timeout only catches a step whose deadline fails to fire.
setDefaultTimeout(60 * 60 * 1000);

Before(async function (this: SwitchlabWorld, { pickle, gherkinDocument }) {
  this.scenarioId = scenarioId(gherkinDocument, pickle);
  const tags = scenarioTags(gherkinDocument, pickle);
  this.beginEvidence({ uri: pickle.uri, line: pickle.location?.line ?? 0, name: pickle.name }, tags);
  this.failpoints = pickle.steps.some(({ text }) => needsFailpoints(text) || hasDiskFault(text));
  await this.assertSupported(tags);
  await this.beginHost();
});

BeforeStep(async function (this: SwitchlabWorld, { pickle, pickleStep }) {
  this.beginStep(pickleStep.text, pickleStep.type === PickleStepType.ACTION);
  const position = pickle.steps.findIndex(({ id }) => id === pickleStep.id);
  // Find the keyword that applies to this step. A step that begins with `*` has no type, and continues the last step
  // that has one.
  const typed = pickle.steps.slice(0, position + 1).findLast(({ type }) => type !== PickleStepType.UNKNOWN);
  this.followsThen = typed?.type === PickleStepType.OUTCOME;
  this.laterSentences = pickle.steps.slice(position + 1).map(({ text }) => text);
  if (pickle.steps.slice(0, position).every(({ type }) => type === PickleStepType.CONTEXT)) this.syncSetup();
  await this.beginAudit();
});

setDefinitionFunctionWrapper(
  (step: StepFunction, declaration: StepDeclaration = {}): StepFunction =>
    async function (...parameters) {
      // Cucumber also applies this wrapper to BeforeAll and AfterAll hooks, which have no `World`. Run those unchanged.
      if (!(this instanceof World)) return await step.apply(this, parameters);
      if (this.optionalSteps.leavesOutStep()) return undefined;
      try {
        const result = await runStepWithTraits(this, step, declaration, parameters);
        if (this.failure === undefined && this.simulated?.failure) throw this.simulated.failure;
        return result;
      } catch (thrown) {
        const isViolation = isSafetyFailure(failureDetails(thrown)) && !(thrown instanceof ProcessExit);
        const hostFailure = fullDiskFailure(thrown) ?? (isViolation ? undefined : this.simulated?.failure);
        if (hostFailure === undefined && this.optionalSteps.skipsFailedStep(thrown)) return undefined;
        const failure = hostFailure ?? this.explainFailure(thrown);
        this.failure ??= failure;
        // Attach the structured details, because Cucumber keeps only the class and message of an error.
        this.attach(JSON.stringify(failureDetails(failure)), failureMediaType);
        throw failure;
      }
    },
);

// Cucumber runs `After` hooks in reverse order, runs each even if another fails, and reports each failure separately.

After(async function (this: SwitchlabWorld) {
  try {
    await this.end();
  } finally {
    if (this.simulated !== null) await endSimulation(this.simulated);
    else if (!isFullDiskFailure(this.failure)) this.observeStarvation();
  }
});

After(async function (this: SwitchlabWorld) {
  await this.auditSafety();
});

After(async function (this: SwitchlabWorld, { result }) {
  await this.audit(result?.status === Status.PASSED);
});
