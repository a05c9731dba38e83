import { maskSecretsInCommand } from '../../lab/stock-clients/program-secrets.ts';
import { SetupError } from '../../base/errors.ts';
import { parseOneTarget } from '../../lab/targets/targets.ts';
import type { RoleTargets } from '../../lab/settings/role.ts';
import { whyNotInOneCluster } from '../../lab/targets/support.ts';
import { type CompatibilityTable, readCompatibilityTable } from '../report/compatibility.ts';

/** One combination of targets and client, on which a compatibility table is run. It is one column of the matrix. */
export interface LineUp {
  readonly name: string;
  /** The value of `--target`. */
  readonly target: string;
  /** The old release of a rolling upgrade, as the value of `--guest`. */
  readonly guest?: string;
  /** The values of `--broker-target` and the other role options. */
  readonly roles: RoleTargets;
  /** A stock client to run in addition to the lab's own, or null. */
  readonly client: string | null;
}

export interface LineUpOptions {
  readonly olds: readonly string[];
  readonly news: readonly string[];
  /** Whether to compare the guide's table with that of the reference server. Default: true. */
  readonly reference?: boolean;
  /**
   * Whether the comparison with the reference server also includes clusters in which only the brokers, or all servers
   * but the brokers, are Switchlab's.
   */
  readonly mixed: boolean;
  readonly clients: readonly string[];
}

type Identified = Pick<LineUp, 'target' | 'guest' | 'client'> & { readonly roles: object };

/**
 * The line-up of the reference server, with which the other line-ups are compared. A line-up with a stock client is
 * compared with this one plus the same client.
 */
export const referenceLineUp: LineUp = { name: 'reference', target: 'reference', roles: {}, client: null };

/**
 * Builds the line-ups, in the order of `matrix.json`: first the reference server, and then every pair of an old and a
 * new target. With `mixed`, each pair that runs the guide's table gets two more line-ups: one with the reference
 * server's brokers, and one with its NameServers and controllers. Each unmixed line-up is also repeated with every
 * stock client. Throws `SetupError`.
 */
export function buildLineUps({ olds, news, reference = true, mixed, clients }: LineUpOptions): LineUp[] {
  for (const young of news) assertHasControllerMode(young);
  const pairs = olds.flatMap((old) => news.filter((young) => young !== old).map((young) => pairOf(old, young)));
  if (pairs.length === 0) throw new SetupError(`--old and --new are both ${olds[0]}. Name two different releases.`);
  const foreign = pairs.filter((pair) => pair !== referenceLineUp);
  const compared = reference ? foreign.filter(({ guest }) => guest === undefined) : [];
  const whole = compared.length > 0 || pairs.includes(referenceLineUp) ? [referenceLineUp, ...foreign] : foreign;
  const halves = compared.flatMap(({ name, target }) => [
    lineUp(`${name}, reference brokers`, target, { broker: 'reference' }),
    lineUp(`reference, brokers of ${name}`, 'reference', { broker: target }),
  ]);
  const withClients = clients.flatMap((client) =>
    whole.map(
      (lineUp): LineUp => ({ ...lineUp, name: `${lineUp.name}, client ${maskSecretsInCommand(client)}`, client }),
    ),
  );
  return [...whole, ...(mixed ? halves : []), ...withClients];
}

export function compatibilityTableFor({ guest }: Pick<LineUp, 'guest'>): CompatibilityTable {
  return readCompatibilityTable(guest === undefined ? 'compatibility' : 'rolling');
}

/** The line-up that runs the same table and client on the reference server, if there is one. */
export function findReferenceLineUp<L extends Identified>(lineUps: readonly L[], lineUp: Identified): L | undefined {
  return lineUps.find(
    (candidate) =>
      isReference(candidate) &&
      candidate.client === lineUp.client &&
      compatibilityTableFor(candidate) === compatibilityTableFor(lineUp),
  );
}

/** Separates the pairs that the user named from the comparisons with the reference server. */
export function splitNamedAndComparisons<L extends Identified>(
  lineUps: readonly L[],
): Record<'named' | 'comparisons', L[]> {
  const foreign = lineUps.filter((lineUp) => !isReference(lineUp) && !isSplit(lineUp));
  const named = foreign.length > 0 ? foreign : [...lineUps];
  return { named, comparisons: lineUps.filter((lineUp) => !named.includes(lineUp)) };
}

const isSplit = ({ roles }: Identified) => Object.keys(roles).length > 0;
const isReference = (candidate: Identified) => candidate.target === referenceLineUp.target && !isSplit(candidate);

function pairOf(old: string, young: string): LineUp {
  if (old === 'reference:old' && young === 'reference:new') return referenceLineUp;
  const from = parseOneTarget(old);
  const to = parseOneTarget(young);
  const name = `${from.name} + ${to.name}`;
  if (from.release === 'old') return lineUp(name, `${young},${old}`);
  const obstacle = whyNotInOneCluster(from, to);
  if (obstacle !== null) throw new SetupError(obstacle);
  return { ...lineUp(name, young), guest: old };
}

function lineUp(name: string, target: string, roles: RoleTargets = {}): LineUp {
  return { name, target, roles, client: null };
}

function assertHasControllerMode(text: string): void {
  if (parseOneTarget(text).release === 'old')
    throw new SetupError(`--new ${text}: this target has no controller mode. Pass it with --old.`);
}
