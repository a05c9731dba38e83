import path from 'node:path';
import { SetupError } from '../../../base/errors.ts';
import { displayPath } from '../../../base/paths/user-folder.ts';
import { listText } from '../../../base/text/list.ts';
import { counted } from '../../../base/text/units.ts';
import { messagesFile, readScenarioResults } from '../../report/messages.ts';
import { pathsOf } from '../../report/scenarios/scenario-ids.ts';
import { identityOf, missingFrom, type NamedScenario } from '../../report/scenarios/scenario-names.ts';
import { lineNumbers, selectScenarios } from '../selection/select-scenarios.ts';
import { readJournal } from './journal.ts';

interface EarlierSelection {
  /** The paths that select the run's scenarios in today's files. */
  readonly features: readonly string[];
  /** Whether the run, or its shard, began with this scenario. Null if an old journal does not say. */
  readonly had: ((scenario: NamedScenario) => boolean) | null;
}

/**
 * Finds the scenarios of an interrupted run by identity, because their lines may have moved. Throws `SetupError` if one
 * is gone.
 */
export async function earlierSelection(
  runFolder: string,
  features: readonly string[],
  tags: string | null,
): Promise<EarlierSelection> {
  const identities = readJournal(runFolder).last.selected ?? plannedByCucumber(runFolder);
  const refusal = (why: string) =>
    new SetupError(`${displayPath(runFolder)} cannot be resumed: ${why}. Start a new run.`);
  if (identities === null) {
    if (features.some((feature) => lineNumbers.test(feature)))
      throw refusal('it does not record which scenarios it selected');
    return { features, had: null };
  }
  const now = await selectScenarios([...new Set(features.map((feature) => feature.replace(lineNumbers, '')))], tags);
  const gone = missingFrom(now, identities);
  if (gone.length > 0)
    throw refusal(
      `${counted(gone.length, 'scenario')} of its selection no longer exist${gone.length === 1 ? 's' : ''} (${listText(gone)})`,
    );
  const wanted = new Set(identities);
  const had = (scenario: NamedScenario) => wanted.has(identityOf(scenario));
  const moved = features.flatMap((feature) =>
    lineNumbers.test(feature)
      ? pathsOf(now.filter((scenario) => had(scenario) && scenario.uri === feature.replace(lineNumbers, '')))
      : [feature],
  );
  return { features: [...new Set(moved)], had };
}

/** Cucumber's messages of the first part list every scenario that it was going to run. */
function plannedByCucumber(runFolder: string): string[] | null {
  const planned = [messagesFile.replace('.', '-1.'), messagesFile].map((name) =>
    readScenarioResults(path.join(runFolder, name)),
  );
  return planned.find(({ length }) => length > 0)?.map(identityOf) ?? null;
}
