import { assert } from '../../../reference-impl/base/assert.ts';
import { profileNameWithAccessControl } from '../../lab/settings/profile.ts';
import { isTargetFile, parseOneTarget, parseTargets, type Targets } from '../../lab/targets/targets.ts';
import { cellName, type DocumentedCell, testsCell } from '../report/compatibility.ts';
import { type DefinedScenario, scenariosOfFile } from '../report/scenarios/scenario-ids.ts';
import { cellParticipants, type CellParticipant } from './cell-targets.ts';
import { hashOf, hashOfStockClient, hashOfTarget } from './content-hash.ts';
import type { CoverCandidate } from './covering.ts';
import { type LineUp, compatibilityTableFor } from './line-up.ts';

/** The average time that a stock client adds to a cell, by starting two JVMs or waiting for a 30 s route refresh. */
const stockClientSeconds = 10;

export interface PlannedCell extends CoverCandidate {
  /** The hash of everything that the result depends on. Line-ups share a cell if the same targets run in it. */
  readonly key: string;
  /** False if a target file takes part, because the key cannot cover the programs that it starts. */
  readonly isCacheable: boolean;
  readonly cell: DocumentedCell;
  readonly scenario: DefinedScenario;
}

/** A line-up with its parsed targets and its cells. */
export interface PlannedLineUp extends LineUp {
  readonly targets: Targets;
  readonly profile: string;
  readonly work: readonly PlannedCell[];
}

export interface CellPlanningOptions {
  /** The timing profile to use. Null selects the targets' default profile. */
  readonly profile: string | null;
  readonly accessControl?: boolean;
  readonly seed: number;
  /** The hash of everything that a result depends on, except the targets. */
  readonly suiteHash: string;
  /** Seconds that a cell takes with the timings of a profile. */
  readonly secondsOf: (scenario: DefinedScenario, profile: string) => number;
}

export function planLineUpCells(lineUp: LineUp, options: CellPlanningOptions): PlannedLineUp {
  const { seed, suiteHash, secondsOf } = options;
  const { cells, feature } = compatibilityTableFor(lineUp);
  const scenarios = scenariosOfFile(feature);
  const targets = parseTargets(lineUp.target, lineUp.guest, lineUp.roles);
  const profile = profileNameWithAccessControl(options.profile ?? targets.defaultProfile, options.accessControl);
  const files = targetFilesByName(lineUp);
  const hashes = hashesOf(lineUp, targets, files);
  const work = cells.map((cell): PlannedCell => {
    const scenario = scenarios.find(({ id, tags }) =>
      testsCell({ id, requirements: tags.map((tag) => tag.slice(1)) }, cell),
    );
    assert(scenario !== undefined, `${feature} has no scenario for ${cellName(cell)}`);
    const cast = cellParticipants(
      cell,
      (role, release) => (release === 'guest' ? targets.guest! : targets.of(role, release)).name,
    );
    if (lineUp.client !== null) cast.push({ role: 'client', target: lineUp.client });
    const parts = cast.flatMap(({ role, target }) => [role, target, hashes.get(target)!]);
    const key = hashOf([suiteHash, cellName(cell), profile, String(seed), ...parts]);
    const seconds = secondsOf(scenario, profile) + (lineUp.client === null ? 0 : stockClientSeconds);
    const isCacheable = cast.every(({ target }) => !files.has(target));
    return { key, isCacheable, cell, scenario, seconds, facets: facetsOf(lineUp.name, cell, cast) };
  });
  return { ...lineUp, targets, profile, work };
}

function targetFilesByName({ target, guest, roles }: LineUp): Map<string, string> {
  const texts = [target, guest, ...Object.values(roles)].flatMap((list) => list?.split(',') ?? []);
  return new Map(texts.filter(isTargetFile).map((file) => [parseOneTarget(file).name, file]));
}

function hashesOf({ client }: LineUp, targets: Targets, files: ReadonlyMap<string, string>): Map<string, string> {
  return new Map([
    ...targets.all.map(({ name }) => [name, hashOfTarget(files.get(name) ?? name)] as const),
    ...(client === null ? [] : [[client, hashOfStockClient(client)] as const]),
  ]);
}

/**
 * Returns the coverage goals that a cell meets: the cell itself, its line-up, each target in its role, and each pairing
 * of a target with a broker.
 */
function facetsOf(lineUp: string, cell: DocumentedCell, cast: readonly CellParticipant[]): string[] {
  const parts = cast.map(({ role, target }) => `${target} as ${role}`);
  const meetings = cast
    .filter(({ role }) => role === 'broker')
    .flatMap((broker) =>
      cast
        .filter(({ role, target }) => role !== 'broker' || target !== broker.target)
        .map(({ role, target }) => `${broker.target} with ${target} as ${role}`),
    );
  return [...new Set([cellName(cell), lineUp, ...parts, ...meetings])];
}
