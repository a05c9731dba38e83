import { quotableCommand } from '../../lab/stock-clients/program-secrets.ts';
import { SetupError } from '../../base/errors.ts';
import { parseOneTarget } from '../../lab/targets/targets.ts';
import type { RoleTargets } from '../../lab/settings/role.ts';
import { releases } from '../../../reference-impl/base/release.ts';

/** One combination of targets and client that runs the compatibility table. */
export interface LineUp {
  readonly name: string;
  /** The value of `--target`. */
  readonly target: string;
  /** The values of `--broker-target` and the other role options. */
  readonly roles: RoleTargets;
  /** A stock client to run in addition to the lab's own, or null. */
  readonly client: string | null;
}

export interface LineUpOptions {
  readonly olds: readonly string[];
  readonly news: readonly string[];
  /** Whether to also run brokers of one implementation with the NameServers and controllers of another. */
  readonly mixed: boolean;
  readonly clients: readonly string[];
}

type Identified = Pick<LineUp, 'target' | 'client'> & { readonly roles: object };

/**
 * The baseline with which other line-ups are compared. One with a stock client is compared with the reference plus that
 * client.
 */
export const referenceLineUp: LineUp = { name: 'reference', target: 'reference', roles: {}, client: null };

const isReference = (target: string) => target.startsWith('reference:');

/**
 * Builds the line-ups: the reference, and every old target with every new one. With `mixed`, each pair is also split
 * both ways between brokers and the other roles, with the reference as the other half. Each unsplit line-up is repeated
 * with every stock client. Throws `SetupError`.
 */
export function lineUpsOf({ olds, news, mixed, clients }: LineUpOptions): LineUp[] {
  const sides = { old: olds, new: news };
  for (const release of releases) for (const target of sides[release]) assertRelease(target, release);
  const pairs = olds.flatMap((old) => news.map((young) => ({ old, young })));
  const foreign = pairs.filter(({ old, young }) => !isReference(old) || !isReference(young));
  const whole = [referenceLineUp, ...foreign.map(({ old, young }) => lineUp(nameOf(old, young), `${young},${old}`))];
  const halves = foreign.flatMap(({ old, young }) => {
    const pair = `${young},${old}`;
    return [
      lineUp(`${nameOf(old, young)}, reference brokers`, pair, { broker: 'reference' }),
      lineUp(`reference, brokers of ${nameOf(old, young)}`, 'reference', { broker: pair }),
    ];
  });
  const withClients = clients.flatMap((client) =>
    whole.map((one): LineUp => ({ ...one, name: `${one.name}, client ${quotableCommand(client)}`, client })),
  );
  return [...whole, ...(mixed ? halves : []), ...withClients];
}

export function referenceFor<L extends Identified>(lineUps: readonly L[], { client }: Identified): L {
  const isReference = (one: L) => one.target === referenceLineUp.target && Object.keys(one.roles).length === 0;
  return lineUps.find((one) => isReference(one) && one.client === client)!;
}

function lineUp(name: string, target: string, roles: RoleTargets = {}): LineUp {
  return { name, target, roles, client: null };
}

function nameOf(old: string, young: string): string {
  return `${parseOneTarget(old).name} + ${parseOneTarget(young).name}`;
}

function assertRelease(text: string, release: string): void {
  const target = parseOneTarget(text);
  if (target.release === release) return;
  throw new SetupError(
    `--${release} ${text}: this target counts as the ${target.release} release. Pass it with --${target.release}.`,
  );
}
