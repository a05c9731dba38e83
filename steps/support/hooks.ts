import { After, Before, BeforeStep, Status, setDefaultTimeout, setDefinitionFunctionWrapper } from '@cucumber/cucumber';
import { type Pickle, PickleStepType } from '@cucumber/messages';
import type { SwitchlabWorld } from './world.ts';
import { failureDetails } from '../../tools/base/errors.ts';
import { needsFailpoints } from '../../tools/lab/faults/failpoint-faults.ts';
import { hasDiskFault } from '../../tools/lab/faults/faults.ts';
import { failureMediaType } from '../../tools/suite/report/types.ts';

// Every wait has a deadline of its own, from the profile; this one only ends a step whose deadline is broken.
setDefaultTimeout(60 * 60 * 1000);

/**
 * Tag of scenarios that nobody has thought through: what their `When` steps cannot do, they pass over. Each is still a step of its own, in
 * the words of every other scenario, so that what is left of one reads like them.
 */
const asFarAsPossible = '@as-far-as-possible';

const isGenerated = ({ tags }: Pickle) => tags.some(({ name }) => name === asFarAsPossible);

Before(async function (this: SwitchlabWorld, { pickle }) {
  this.beginEvidence({ uri: pickle.uri, line: pickle.location?.line ?? 0, name: pickle.name });
  this.failpoints = pickle.steps.some(({ text }) => needsFailpoints(text) || hasDiskFault(text));
  await this.assertSupported(pickle.tags.map(({ name }) => name));
});

BeforeStep(async function (this: SwitchlabWorld, { pickle, pickleStep }) {
  this.beginStep(pickleStep.text, pickleStep.type === PickleStepType.ACTION && isGenerated(pickle));
  await this.beginAudit();
});

type StepFunction = (this: SwitchlabWorld, ...parameters: unknown[]) => unknown;

setDefinitionFunctionWrapper(
  (step: StepFunction): StepFunction =>
    async function (...parameters) {
      try {
        return await step.apply(this, parameters);
      } catch (thrown) {
        if (this.passesOver(thrown)) return undefined;
        const failure = this.explained(thrown);
        // Cucumber keeps only the class and the text of an error.
        this.attach(JSON.stringify(failureDetails(failure)), failureMediaType);
        throw failure;
      }
    },
);

// Cucumber runs these hooks from the last to the first, each even if another one fails, and reports each failure separately.

After(async function (this: SwitchlabWorld) {
  try {
    await this.end();
  } finally {
    this.observeStarvation();
  }
});

After(async function (this: SwitchlabWorld) {
  await this.auditSafety();
});

After(async function (this: SwitchlabWorld, { result, pickle }) {
  // An unexpected exit fails a scenario that did not notice it, and one that took it for a fault of the lab.
  this.assertNoUnexpectedExit();
  if (result?.status === Status.PASSED) await this.audit(isGenerated(pickle));
});
