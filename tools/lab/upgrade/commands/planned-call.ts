import { placeholderValuesOf } from '../instructions/placeholders.ts';
import type { SiteMember } from '../site.ts';
import type { StepContext } from '../state/step-context.ts';
import { type AdminCall, localizeAdminCall, brokersUpdatedBy } from './admin-call.ts';

/** Maps each mqadmin subcommand that changes only the routes of a group to the subcommand that undoes it. */
export const routeUndoSubcommands: Readonly<Record<string, string>> = {
  wipeWritePerm: 'addWritePerm',
  addWritePerm: 'wipeWritePerm',
};

export interface PlannedAdminCall extends AdminCall {
  /** The brokers whose settings the command changes. */
  readonly updated: readonly SiteMember[];
  /** The brokers that get a change of a topic or a consumer group: the one of -b, or else the masters. */
  readonly reached: readonly SiteMember[];
}

/** Resolves an mqadmin command against the cluster's state at its step of the plan. */
export function resolvePlannedAdminCall(
  args: readonly string[],
  member: SiteMember,
  { state, masters }: Pick<StepContext, 'state' | 'masters'>,
): PlannedAdminCall {
  const call = localizeAdminCall(args, state.site, placeholderValuesOf(state.site, member, masters));
  const isMaster = (broker: SiteMember) => state.group(broker.group!).master === broker;
  const { options } = call;
  const reached = state.site.brokers.filter((broker) =>
    options.has('b') ? broker.address === options.get('b') : isMaster(broker) && state.runs(broker),
  );
  return { ...call, updated: brokersUpdatedBy(call, state.site, isMaster), reached };
}

/** The topic or consumer group that a command creates, changes or deletes, as a key. Null for any other command. */
export function tableEntryOf({ command, options }: AdminCall): string | null {
  if (['updateTopic', 'deleteTopic'].includes(command.name)) return `topic ${options.get('t')}`;
  return ['updateSubGroup', 'deleteSubGroup'].includes(command.name) ? `group ${options.get('g')}` : null;
}
