import { assert } from '../../../reference-impl/base/assert.ts';
import { profileNameWithAccessControl } from '../../lab/settings/profile.ts';
import { isTargetFile, parseOneTarget, parseTargets, type Targets } from '../../lab/targets/targets.ts';
import { type Walk, walks as allWalks, walksFeature } from '../../lab/upgrade/rollout/walks.ts';
import { type CellIdentity, cellName, type DocumentedCell, testsCell } from '../report/compatibility.ts';
import { type DefinedScenario, scenariosOfFile } from '../report/scenarios/scenario-ids.ts';
import { cellParticipants, type CellParticipant } from './cell-targets.ts';
import { hashOf, hashOfStockClient, hashOfTarget } from './content-hash.ts';
import type { CoverCandidate } from './covering.ts';
import { type LineUp, compatibilityTableFor } from './line-up.ts';

/** The average time that a stock client adds to a cell, by starting two JVMs or waiting for a 30 s route refresh. */
const stockClientSeconds = 10;
const walkRequirement = 'CTL-UPG-01';

/** One scenario to run: a cell of a table, or a walk. */
export interface PlannedEntry extends CoverCandidate {
  /** The hash of everything that the result depends on. Line-ups share an entry if the same targets run in it. */
  readonly key: string;
  /** False if a target file takes part, because the key cannot cover the programs that it starts. */
  readonly isCacheable: boolean;
  readonly cell: CellIdentity;
  readonly scenario: DefinedScenario;
}

export interface PlannedCell extends PlannedEntry {
  readonly cell: DocumentedCell;
}

export interface PlannedWalk extends PlannedEntry {
  readonly walk: Walk;
}

/** A line-up with its parsed targets, its cells and its walks. */
export interface PlannedLineUp extends LineUp {
  readonly targets: Targets;
  readonly profile: string;
  readonly cells: readonly PlannedCell[];
  readonly walks: readonly PlannedWalk[];
  /** All of them, in the order in which they start. The walks take longest, so they come first. */
  readonly work: readonly PlannedEntry[];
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
  const table = compatibilityTableFor(lineUp);
  const scenarios = scenariosOfFile(table.feature);
  const targets = parseTargets(lineUp.target, lineUp.guest, lineUp.roles);
  const profile = profileNameWithAccessControl(options.profile ?? targets.defaultProfile, options.accessControl);
  const files = targetFilesByName(lineUp);
  const hashes = hashesOf(lineUp, targets, files);
  const entryOf = (cell: CellIdentity, scenario: DefinedScenario, cast: readonly CellParticipant[]) => {
    const parts = cast.flatMap(({ role, target }) => [role, target, hashes.get(target)!]);
    const key = hashOf([suiteHash, cellName(cell), profile, String(seed), ...parts]);
    const seconds = secondsOf(scenario, profile) + (lineUp.client === null ? 0 : stockClientSeconds);
    return { key, isCacheable: cast.every(({ target }) => !files.has(target)), scenario, seconds };
  };
  const cells = table.cells.map((cell): PlannedCell => {
    const scenario = scenarios.find(({ id, tags }) =>
      testsCell({ id, requirements: tags.map((tag) => tag.slice(1)) }, cell),
    );
    assert(scenario !== undefined, `${table.feature} has no scenario for ${cellName(cell)}`);
    const cast = cellParticipants(
      cell,
      (role, release) => (release === 'guest' ? targets.guest! : targets.of(role, release)).name,
    );
    if (lineUp.client !== null) cast.push({ role: 'client', target: lineUp.client });
    return Object.assign(entryOf(cell, scenario, cast), { cell, facets: facetsOf(lineUp.name, cell, cast) });
  });
  const walks = walksOf(lineUp).map(({ walk, scenario }): PlannedWalk => {
    const cell = { requirement: walkRequirement, scenario: scenario.id! };
    const cast = [targets.guest ?? targets.old, targets.new].map(
      ({ name }) => ({ role: 'broker', target: name }) as const,
    );
    return Object.assign(entryOf(cell, scenario, cast), { cell, walk, facets: [`the rollout ${walk.name}`] });
  });
  return { ...lineUp, targets, profile, cells, walks, work: [...walks, ...cells] };
}

/** A walk upgrades whole servers from one target to another, under the lab's own clients. */
function walksOf({ guest, roles, client }: LineUp): { readonly walk: Walk; readonly scenario: DefinedScenario }[] {
  if (client !== null || Object.keys(roles).length > 0) return [];
  const scenarios = scenariosOfFile(walksFeature);
  const outline = guest === undefined ? 'rollout' : 'rollout-from-guest';
  // Without a guest, the old release is 4.x, which has no controller mode.
  const possible = allWalks.filter(({ roles }) => guest !== undefined || roles !== 'elected');
  return possible.map((walk) => {
    const scenario = scenarios.find(({ id }) => id === `${outline}/${walk.name}`);
    assert(scenario !== undefined, `${walksFeature} has no scenario for the walk ${walk.name}`);
    return { walk, scenario };
  });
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
