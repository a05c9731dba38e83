import { SetupError } from '../../../base/errors.ts';
import { displayPath } from '../../../base/paths/user-folder.ts';
import { listText } from '../../../base/text/list.ts';
import { countWithNoun } from '../../../base/text/units.ts';
import { cucumberPathsOf } from '../../report/scenarios/scenario-ids.ts';
import {
  scenarioIdentity,
  identitiesWithoutScenario,
  type NamedScenario,
} from '../../report/scenarios/scenario-names.ts';
import { lineSuffixPattern, selectScenarios } from '../selection/select-scenarios.ts';
import { readJournal } from './journal.ts';

interface EarlierSelection {
  /** The paths that select the run's scenarios in the current feature files. */
  readonly features: readonly string[];
  /** Tests whether a scenario was part of the run, or of its shard, when it began. */
  readonly had: (scenario: NamedScenario) => boolean;
}

/**
 * Finds the scenarios of an interrupted run by identity, because their lines may have moved. Throws `SetupError` if one
 * is gone.
 */
export async function findResumedScenarios(
  runFolder: string,
  features: readonly string[],
  tags: string | null,
): Promise<EarlierSelection> {
  const identities = readJournal(runFolder).last.selected;
  const refusal = (why: string) =>
    new SetupError(`${displayPath(runFolder)} cannot be resumed: ${why}. Start a new run.`);
  const now = await selectScenarios(
    [...new Set(features.map((feature) => feature.replace(lineSuffixPattern, '')))],
    tags,
  );
  const gone = identitiesWithoutScenario(now, identities);
  if (gone.length > 0)
    throw refusal(
      `${countWithNoun(gone.length, 'scenario')} of its selection no longer exist${gone.length === 1 ? 's' : ''} (${listText(gone)})`,
    );
  const wanted = new Set(identities);
  const had = (scenario: NamedScenario) => wanted.has(scenarioIdentity(scenario));
  const moved = features.flatMap((feature) =>
    lineSuffixPattern.test(feature)
      ? cucumberPathsOf(
          now.filter((scenario) => had(scenario) && scenario.uri === feature.replace(lineSuffixPattern, '')),
        )
      : [feature],
  );
  return { features: [...new Set(moved)], had };
}
