import { placeholderValuesOf } from '../instructions/placeholders.ts';
import type { SiteMember } from '../site.ts';
import type { StepContext } from '../state/step-context.ts';
import { localCallOf, brokersUpdatedBy } from './admin-call.ts';

/** The subcommands that change only the routes of a group, each with the one that undoes it. */
export const routeOpposites: Readonly<Record<string, string>> = {
  wipeWritePerm: 'addWritePerm',
  addWritePerm: 'wipeWritePerm',
};

/** An mqadmin command at its point of a plan, with the brokers whose settings it changes. */
export function plannedCall(
  args: readonly string[],
  member: SiteMember,
  { state, masters }: Pick<StepContext, 'state' | 'masters'>,
): ReturnType<typeof localCallOf> & { readonly updated: readonly SiteMember[] } {
  const call = localCallOf(args, state.site, placeholderValuesOf(state.site, member, masters));
  const isMaster = (broker: SiteMember) => state.group(broker.group!).master === broker;
  return { ...call, updated: brokersUpdatedBy(call, state.site, isMaster) };
}
