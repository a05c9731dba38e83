import { placeholderValuesOf } from '../instructions/placeholders.ts';
import type { SiteMember } from '../site.ts';
import type { StepContext } from '../state/step-context.ts';
import { localizeAdminCall, brokersUpdatedBy } from './admin-call.ts';

/** Maps each mqadmin subcommand that changes only the routes of a group to the subcommand that undoes it. */
export const routeUndoSubcommands: Readonly<Record<string, string>> = {
  wipeWritePerm: 'addWritePerm',
  addWritePerm: 'wipeWritePerm',
};

/**
 * Resolves an mqadmin command against the cluster's state at its step of the plan. The result includes the brokers
 * whose settings the command changes.
 */
export function resolvePlannedAdminCall(
  args: readonly string[],
  member: SiteMember,
  { state, masters }: Pick<StepContext, 'state' | 'masters'>,
): ReturnType<typeof localizeAdminCall> & { readonly updated: readonly SiteMember[] } {
  const call = localizeAdminCall(args, state.site, placeholderValuesOf(state.site, member, masters));
  const isMaster = (broker: SiteMember) => state.group(broker.group!).master === broker;
  return { ...call, updated: brokersUpdatedBy(call, state.site, isMaster) };
}
