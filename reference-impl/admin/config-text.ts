import type { ConfigOwner } from '../client/config-calls.ts';
import { RefusedError } from '../client/refused.ts';
import { padCell } from './columns.ts';
import { type AdminContext, requiredOptionValue } from './command.ts';

/**
 * Formats one server's config for the get…Config commands. Keys are in response order, whereas Apache's mqadmin prints
 * them in the hash order of its JVM.
 */
export function configText(heading: string, config: ReadonlyMap<string, string>): string {
  const rows = [...config].map(([key, value]) => `${padCell(key, -50)}=  ${value}\n`);
  return `============${heading}============\n${rows.join('')}`;
}

/**
 * Sets the key given by -k to the value given by -v on every server. If a server refuses, the remaining servers are
 * still updated, and the first refusal is thrown at the end.
 */
export async function updateConfigs(
  context: AdminContext,
  owner: ConfigOwner,
  addresses: readonly string[],
): Promise<void> {
  let refused: RefusedError | null = null;
  for (const address of addresses) {
    try {
      await context.operator.updateConfig(
        owner,
        address,
        requiredOptionValue(context, 'k'),
        requiredOptionValue(context, 'v'),
      );
    } catch (thrown) {
      if (!(thrown instanceof RefusedError)) throw thrown;
      refused ??= thrown;
    }
  }
  if (refused !== null) throw refused;
}

export function configUpdateText(context: AdminContext, addresses: readonly string[]): string {
  return `[${addresses.join(', ')}]\n${requiredOptionValue(context, 'k')} : ${requiredOptionValue(context, 'v')}\n`;
}
