// Gives a journal that an earlier version stored the selection and the hashes that it has today.
import path from 'node:path';
import { scenarioLocationKey } from '../../../../lab/settings/endings.ts';
import { cucumberMessagesFile, readScenarioResults } from '../../../report/messages.ts';
import { migrateResult, presentHash } from '../../../report/migration/results.ts';
import { scenarioIdentity } from '../../../report/scenarios/scenario-names.ts';
import type { ScenarioResult } from '../../../report/types.ts';
import type { JournalRunPart, ResumedScenario } from '../journal-part.ts';

type StoredPart = Omit<JournalRunPart, 'selected' | 'hashes'> & Partial<JournalRunPart>;

/** Returns null if the run has left no trace of its selection. */
export function migratePart(
  part: StoredPart,
  runFolder: string,
  scenarios: readonly ResumedScenario[],
): JournalRunPart | null {
  const selected = part.selected ?? plannedByCucumber(runFolder);
  if (selected === undefined) return null;
  const hashes = part.hashes
    ? Object.entries(part.hashes).map(([key, hash]) => [key, presentHash(hash)])
    : scenarios.map((scenario) => [scenarioLocationKey(scenario), scenario.hash]);
  return { ...part, selected, hashes: Object.fromEntries(hashes) };
}

/** The identities of the scenarios that the run's first part was going to run. */
function plannedByCucumber(runFolder: string): string[] | undefined {
  const planned = [cucumberMessagesFile.replace('.', '-1.'), cucumberMessagesFile].map((name) =>
    readScenarioResults(path.join(runFolder, name)),
  );
  return planned.find(({ length }) => length > 0)?.map(scenarioIdentity);
}

/** A result without a hash gets that of the scenario with the same steps. */
export function migrateJournalResult(stored: ScenarioResult, scenarios: readonly ResumedScenario[]): ScenarioResult {
  const result = migrateResult(stored);
  if (result.hash !== undefined) return result;
  const same = scenarios.filter((scenario) => scenarioIdentity(scenario) === scenarioIdentity(result));
  return { ...result, hash: same.find((scenario) => hasStepsOf(result, scenario))?.hash };
}

function hasStepsOf({ steps, durationMs }: ScenarioResult, scenario: ResumedScenario): boolean {
  const texts = steps.filter(({ kind }) => kind !== 'Hook').map(({ text }) => text);
  // An unfinished result has only the first steps.
  const isComplete = texts.length === scenario.steps.length || durationMs === 0;
  return isComplete && texts.every((text, i) => text === scenario.steps[i]?.text);
}
