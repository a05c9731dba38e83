import type { EndingChoice } from '../../lab/settings/endings.ts';
import type { RoleTargets } from '../../lab/settings/role.ts';
import { SetupError } from '../../base/errors.ts';
import { canHaveDefect, isApacheDefect } from '../../lab/targets/lab-defects.ts';
import type { Targets } from '../../lab/targets/targets.ts';
import { parseUserProgram } from '../../lab/stock-clients/program/user-program.ts';
import type { KnownFailingList } from '../../model/known-issues/known-failing.ts';
import { compatibilityFeatureFiles } from '../report/compatibility.ts';
import { expandRegressionTag } from '../report/known-issues.ts';
import type { Shard } from '../report/types.ts';
import type { GateCondition } from '../report/verdicts.ts';
import { scenarioExclusionsFor } from '../report/scenarios/excluded-scenarios.ts';
import { assertSelectsScenarios } from './selection/nothing-selected.ts';
import { selectScenarios } from './selection/select-scenarios.ts';

/** The options of a conformance run. Null means not given. */
export interface ConformanceRequest {
  readonly features: readonly string[];
  /** Target lists in command-line syntax, with absolute paths for files. */
  readonly target: string;
  readonly guest: string | null;
  readonly roles: RoleTargets;
  readonly client: string | null;
  readonly profile: string | null;
  readonly tags: string | null;
  readonly seed: number;
  readonly parallel: number | null;
  readonly shard: Shard | null;
  /** The name of the run's folder in `test-results`. */
  readonly name: string | null;
  readonly labDefect: string | null;
  /** The known issues whose fixes are applied. */
  readonly fixes?: readonly string[];
  readonly knownFailing?: KnownFailingList;
  /** If true, each failed scenario is run again, alone. */
  readonly confirm: boolean;
  readonly isSimulated?: true;
  readonly skipsEndings?: boolean;
  /** The final restarts to use for every scenario, instead of the planned ones. */
  readonly ending?: EndingChoice;
  readonly failOn?: readonly GateCondition[];
  /** The absolute path of the run to compare with, or the name of a target. Default: the nearest published release. */
  readonly baseline?: string;
  /** True if the feature files were generated for this run, and are in its folder. */
  readonly isGenerated?: true;
  /** The expected duration of each scenario. It is given for generated scenarios, which have no recorded duration. */
  readonly secondsEach?: number;
}

/** The target lists of the run, the guest and the roles. */
export function targetListsOf({ target, guest, roles }: ConformanceRequest): string[] {
  return [target, ...(guest === null ? [] : [guest]), ...Object.values(roles)];
}

/** The user's tag expression, restricted to the scenarios that these targets can run. */
export function effectiveTagExpression(request: ConformanceRequest, targets: Targets): string {
  const expressions = [typedTags(request), ...scenarioExclusionsFor(targets).map(({ tags }) => tags)];
  return expressions.flatMap((tags) => (tags === null ? [] : `(${tags})`)).join(' and ');
}

function typedTags({ tags }: ConformanceRequest): string | null {
  return tags && expandRegressionTag(tags);
}

/** Throws `SetupError` if no scenario is selected, or if none would use the requested client, guest or defect. */
export async function assertValidRequest(request: ConformanceRequest, targets: Targets, tags: string): Promise<void> {
  const { client, guest, features, labDefect, target } = request;
  await assertSelectsScenarios({
    features,
    typed: request.tags,
    tags: typedTags(request),
    leftOut: scenarioExclusionsFor(targets),
  });
  const isForTable =
    client !== null &&
    (parseUserProgram(client) === null || features.every((feature) => feature.startsWith('features')));
  if (
    isForTable &&
    !(await selectScenarios(features, tags)).some(({ uri }) => compatibilityFeatureFiles().includes(uri))
  )
    throw new SetupError(
      `${parseUserProgram(client) === null ? `--client-target ${client}` : '--program'} is used only in ${compatibilityFeatureFiles().join(' and ')}, but no scenario there is selected.`,
    );
  if (guest !== null && (await selectScenarios(features, `(${tags}) and @mixed`)).length === 0)
    throw new SetupError(
      `--guest ${guest} is used only in scenarios tagged @mixed, such as features/mixed, but none is selected.`,
    );
  if (labDefect !== null && !targets.all.some((target) => canHaveDefect(target, labDefect))) {
    const needed = isApacheDefect(labDefect) ? 'Apache RocketMQ 5 for this defect' : 'the target reference';
    throw new SetupError(`--lab-defect works only with ${needed}, but the target is ${target}.`);
  }
}
