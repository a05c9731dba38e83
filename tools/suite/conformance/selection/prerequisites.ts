import type { Envelope, GherkinDocument } from '@cucumber/messages';
import { missingTools } from '../../../lab/machine/tools-present.ts';
import { Unsupported } from '../../../base/errors.ts';
import { assertSupported } from '../../../lab/targets/support.ts';
import type { Targets } from '../../../lab/targets/targets.ts';
import { countWithNoun } from '../../../base/text/units.ts';
import { toolsNeededBy } from '../../../lab/stock-clients/stock-client.ts';
import { scenarioTags } from '../../report/scenarios/scenario-ids.ts';

/** What a scenario needs from the machine or the release, as far as its feature file shows. */
export interface ScenarioPrerequisites {
  readonly tags: readonly string[];
  /** The published RocketMQ clients that the scenario uses, named as in feature files. */
  readonly clients: readonly string[];
}

/** Collects each scenario's prerequisites from the Cucumber messages of a dry run. */
export class PrerequisiteCollector {
  readonly #documents = new Map<string | undefined, GherkinDocument>();
  readonly #tags = new Map<string, readonly string[]>();
  readonly scenarios: ScenarioPrerequisites[] = [];

  add({ gherkinDocument, pickle, testCase }: Envelope): void {
    if (gherkinDocument) this.#documents.set(gherkinDocument.uri, gherkinDocument);
    if (pickle) this.#tags.set(pickle.id, scenarioTags(this.#documents.get(pickle.uri), pickle));
    if (!testCase) return;
    const filledIn = testCase.testSteps
      .flatMap(({ stepMatchArgumentsLists = [] }) => stepMatchArgumentsLists)
      .flatMap(({ stepMatchArguments }) => stepMatchArguments);
    const clients = filledIn.flatMap(({ parameterTypeName, group }) =>
      parameterTypeName === 'stockClient' && group.value !== undefined ? [group.value] : [],
    );
    this.scenarios.push({ tags: this.#tags.get(testCase.pickleId)!, clients: [...new Set(clients)] });
  }
}

export async function unmetPrerequisitesText(
  all: readonly ScenarioPrerequisites[],
  targets: Targets,
): Promise<string | null> {
  const reasons = (await Promise.all(all.map((scenario) => lackOf(scenario, targets)))).filter(
    (reason) => reason !== null,
  );
  if (reasons.length === 0) return null;
  const byReason = [...Map.groupBy(reasons, (reason) => reason)];
  const texts = byReason.map(([reason, ofReason]) =>
    byReason.length === 1 ? reason : `${reason} (${ofReason.length})`,
  );
  return `${reasons.length} of ${countWithNoun(all.length, 'scenario')} cannot run: ${texts.join('; ')}.`;
}

async function lackOf({ tags, clients }: ScenarioPrerequisites, targets: Targets): Promise<string | null> {
  const missing = await missingTools(...new Set(clients.flatMap(toolsNeededBy)));
  if (missing.length > 0) return `this machine has no ${missing.join(', no ')}`;
  try {
    assertSupported(targets, tags);
    return null;
  } catch (thrown) {
    if (thrown instanceof Unsupported) return 'the tested release lacks the feature that they test';
    throw thrown;
  }
}
