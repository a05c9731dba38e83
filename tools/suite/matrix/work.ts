import { withAccessControlIf } from '../../lab/settings/profile.ts';
import { isTargetFile, parseOneTarget, parseTargets, type Targets } from '../../lab/targets/targets.ts';
import type { DocumentedCell } from '../report/compatibility.ts';
import { participantsOf, type CellParticipant } from './cell-targets.ts';
import { hashOf, hashOfStockClient, hashOfTarget } from './content-hash.ts';
import type { CoverCandidate } from './covering.ts';
import type { LineUp } from './line-up.ts';

/** The average time that a stock client adds to a cell, by starting two JVMs or waiting for a 30 s route refresh. */
const stockClientSeconds = 10;

export interface PlannedCell extends CoverCandidate {
  /** The hash of everything that the result depends on. Line-ups share a cell if the same targets run in it. */
  readonly key: string;
  readonly cell: DocumentedCell;
}

/** A line-up with its parsed targets and its cells. */
export interface PlannedLineUp extends LineUp {
  readonly targets: Targets;
  readonly profile: string;
  readonly work: readonly PlannedCell[];
}

export interface WorkOptions {
  readonly cells: readonly DocumentedCell[];
  /** Null selects the targets' default profile. */
  readonly profile: string | null;
  readonly accessControl?: boolean;
  readonly seed: number;
  /** Hash of everything but the targets. */
  readonly suiteHash: string;
  /** Seconds that a cell takes with the timings of a profile. */
  readonly secondsOf: (requirement: string, profile: string) => number;
}

export function planWork(lineUp: LineUp, options: WorkOptions): PlannedLineUp {
  const { cells, seed, suiteHash, secondsOf } = options;
  const targets = parseTargets(lineUp.target, null, lineUp.roles);
  const profile = withAccessControlIf(options.profile ?? targets.defaultProfile, options.accessControl);
  const hashes = hashesOf(lineUp, targets);
  const work = cells.map((cell): PlannedCell => {
    const cast = participantsOf(cell, targets, lineUp.client);
    const parts = cast.flatMap(({ role, target }) => [role, target, hashes.get(target)!]);
    const key = hashOf([suiteHash, cell.requirement, profile, String(seed), ...parts]);
    const seconds = secondsOf(cell.requirement, profile) + (lineUp.client === null ? 0 : stockClientSeconds);
    return { key, cell, seconds, facets: facetsOf(lineUp.name, cell, cast) };
  });
  return { ...lineUp, targets, profile, work };
}

function hashesOf({ target, roles, client }: LineUp, targets: Targets): Map<string, string> {
  const texts = [target, ...Object.values(roles)].flatMap((list) => list.split(','));
  // A target file defines its own name, so map that name back to the file.
  const files = new Map(texts.filter(isTargetFile).map((file) => [parseOneTarget(file).name, file]));
  return new Map([
    ...targets.all.map(({ name }) => [name, hashOfTarget(files.get(name) ?? name)] as const),
    ...(client === null ? [] : [[client, hashOfStockClient(client)] as const]),
  ]);
}

/**
 * The facets that a cell covers: its requirement, its line-up, each target in its role, and each pairing with the
 * broker.
 */
function facetsOf(lineUp: string, { requirement }: DocumentedCell, cast: readonly CellParticipant[]): string[] {
  const parts = cast.map(({ role, target }) => `${target} as ${role}`);
  const broker = cast.find(({ role }) => role === 'broker')!.target;
  const meetings = cast
    .filter(({ role }) => role !== 'broker')
    .map(({ role, target }) => `${broker} with ${target} as ${role}`);
  return [...new Set([requirement, lineUp, ...parts, ...meetings])];
}
