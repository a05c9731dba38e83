// How an mqadmin command changes the planned state.
import {
  tableEntryOf,
  type PlannedAdminCall,
  resolvePlannedAdminCall,
  routeUndoSubcommands,
} from '../commands/planned-call.ts';
import type { SiteMember } from '../site.ts';
import type { PlannedState } from './planned-state.ts';
import type { StepContext } from './step-context.ts';

/** A running broker saves these keys in its file, but uses them only at its next start. */
const keysReadAtStart = /^(enableControllerMode|enableDLegerCommitLog|asyncLearner|storePath\w+)$/;

export function applyAdminCommand(args: readonly string[], member: SiteMember, step: StepContext): void {
  const { state } = step;
  const call = resolvePlannedAdminCall(args, member, step);
  const { command, options, updated } = call;
  // Producers still find a group through any NameServer that the command leaves out.
  const isEverywhere = state.site.namesrvs.every(
    ({ address, joins }) => joins || (options.get('n')?.split(';').includes(address) ?? true),
  );
  if (command.name in routeUndoSubcommands && isEverywhere)
    state.changeGroup(options.get('b')!, { isUnrouted: command.name === 'wipeWritePerm' });
  if (command.name === 'cleanBrokerMetadata' && !options.has('b') && state.site.replicas(options.get('bn')!).length > 0)
    state.changeGroup(options.get('bn')!, { isRecorded: false });
  const setting = { [options.get('k')!]: options.get('v')! };
  for (const broker of updated) {
    if (!keysReadAtStart.test(options.get('k')!)) state.changeLive(broker, setting);
    state.change(broker, { settings: { ...state.of(broker).settings, ...setting } });
  }
  if (command.name === 'updateControllerConfig')
    for (const controller of state.runningControllers) state.changeLive(controller, setting);
  applyTableChange(call, state);
}

function applyTableChange(call: PlannedAdminCall, state: PlannedState): void {
  const { command, options, reached } = call;
  const name = tableEntryOf(call);
  if (name === null) return;
  if (command.name.startsWith('delete')) {
    const groups = new Set(reached.map(({ group }) => group));
    const keepers = state.undeleted.get(name) ?? state.site.brokers.filter(({ group }) => groups.has(group));
    state.undeleted.set(
      name,
      keepers.filter((broker) => !reached.includes(broker) && state.of(broker).store !== 'empty'),
    );
    return;
  }
  for (const { group } of reached) state.changeGroup(group!, { lastTableChange: state.step });
  if (command.name === 'updateTopic') state.topics.add(options.get('t')!);
}
