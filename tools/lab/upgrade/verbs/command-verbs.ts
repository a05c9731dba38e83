import { t } from '../../../base/text/language.ts';
import type { PlanAction } from '../action.ts';
import { adminCallOf, brokersUpdatedBy, isQuery, localCallOf } from '../commands/admin-call.ts';
import { type Condition, conditionMeanings } from '../conditions/condition.ts';
import { liveDefaults } from '../initial-state.ts';
import type { TemplatePart } from '../instructions/instruction-schema.ts';
import { placeholderValuesOf } from '../instructions/placeholders.ts';
import { adminTargetStopped } from '../rules/process-rules.ts';
import type { SiteMember } from '../site.ts';
import { serverVerbs } from './server-verbs.ts';
import { type Template, type Verbs, applying, areOpen, areServed, query } from './verb.ts';
import type { StepContext } from '../step-context.ts';

const status = query('brokerStatus', '-b', '{address}');
const record = query('getSyncStateSet', '-a', '{controller}', '-b', '{group}');
const offsets = (address: string) => query('brokerConsumeStats', '-b', address);

/** A runbook adds what the commands must show. */
const waits: Readonly<Partial<Record<Condition, Template>>> = {
  aligned: ['Wait until commitLogMaxOffset is the same on all replicas of {group}:', status],
  'caught up': [
    'Wait until each slave of {group} reaches the commitLogMaxOffset that its master showed a moment earlier:',
    status,
  ],
  'not aligned': ['No action is needed. The master keeps accepting messages, so the slaves of {group} fall behind.'],
  'not written': [
    'Wait until commitLogMaxOffset has not changed for a minute. Sends that are already in flight are still acknowledged, and delayed messages are appended when they fall due, so the wait can last as long as your longest delay:',
    status,
  ],
  'nothing pending': [
    'Wait until the master of {group} has delivered its delayed messages and retries, and has no open transaction. No backlog includes them, and they can take 2 hours with the default messageDelayLevel.',
  ],
  drained: [
    'Wait until no consumer group has a backlog on {name}, or until its oldest message is older than any consumer needs:',
    offsets('{address}'),
  ],
  'topics known': [
    'Wait until {store}/config/topics.json and subscriptionGroup.json list every topic and consumer group. A slave copies them from its master every 10 s.',
  ],
  'offsets copied': [
    'Wait until the broker.log of {name} has had no new "SyncTopicConfig Exception" for two minutes. This shows that its master accepts its requests, which a slave sends once a minute. Then compare the consumer offsets of {master.name} with those of {name}:',
    offsets('{master.address}'),
    offsets('{address}'),
  ],
  led: ['Wait until the controllers have a leader:', query('getControllerMetaData', '-a', '{address}')],
};
const queries: Readonly<Partial<Record<Condition, TemplatePart>>> = {
  elected: record,
  'master elected': record,
  'in the SyncStateSet': record,
  'group unknown': record,
  online: query('clusterList', '-n', '{namesrvs}'),
  acknowledged: query('clusterList', '-n', '{namesrvs}'),
  'writes forbidden': query('topicRoute', '-n', '{namesrvs}', '-t', '{group}'),
};
const queriesFor = (condition: Condition) =>
  [queries[condition] ?? waits[condition] ?? []].flat().filter((part) => typeof part !== 'string');

export const commandVerbs: Verbs<'wait' | 'check' | 'pause' | 'mqadmin' | 'run'> = {
  wait: {
    about: 'Waits until a condition holds.',
    example: 'wait: aligned',
    instruction: (of) => waits[of] ?? [t`Wait until ${conditionMeanings()[of]}.`, ...queriesFor(of)],
    // As a postcondition, it gets the commands that its instruction lacks.
    after: ({ of }) => applying({ 'nothing pending': of === 'nothing pending' }),
    undo: (step) => (step.of === 'aligned' && areServed(step) ? { verb: 'wait', of: 'caught up' } : null),
  },
  check: {
    about: 'Fails unless a condition holds already.',
    example: 'check: online',
    instruction: (of) => [t`Check that ${conditionMeanings()[of]}.`, ...queriesFor(of)],
  },
  pause: {
    about: 'Lets time pass. A pause proves nothing about the servers, so no rule accepts it in place of a `wait`.',
    example: 'pause: 30s',
    instruction: (seconds) => [t`Wait ${seconds} seconds.`],
  },
  mqadmin: {
    about:
      'Runs an mqadmin command against the local copy, without a shell, and fails on an error. wipeWritePerm, addWritePerm and updateBrokerConfig of brokerPermission or a key in the file are undone; give other changes a `rollback`.',
    example: 'mqadmin: wipeWritePerm -b {group}',
    instruction: (args) => {
      const words = ['mqadmin', ...args, ...(adminCallOf(args)!.options.has('n') ? [] : ['-n', '{namesrvs}'])];
      return [isQuery(args[0]!) ? { read: words } : { run: words }];
    },
    rules: [adminTargetStopped],
    effect: administer,
    after: (step) => {
      const { command, options } = adminCallOf(step.of)!;
      if (!(command.name in opposites) && options.get('k') !== 'brokerPermission') return [];
      return applying({
        acknowledged: areOpen(step),
        'writes forbidden': areServed(step) && !areOpen(step) && command.name === 'wipeWritePerm',
      });
    },
    undo: undoOfCall,
  },
  run: {
    about: 'Puts any other command into the runbook, marked as not rehearsed. It is never run.',
    example: '{ run: /opt/ops/silence-alerts.sh, on: master }',
    instruction: (of) => ['Not rehearsed:', typeof of === 'string' ? { shell: of } : { run: of }],
  },
};

export const testVerbs: Verbs<'hit' | 'mend' | 'load'> = {
  hit: {
    about: 'Injects a fault into the copy.',
    example: '{ hit: killed, on: master }',
    instruction: () => ['Nothing to do: this step is only for the rehearsal.'],
    effect: (member, step) => {
      if (step.of === 'killed') serverVerbs.stop.effect!(member, { ...step, of: null });
    },
  },
  mend: {
    about: 'Ends all faults of the servers.',
    example: 'mend: master',
    instruction: () => ['Nothing to do: this step is only for the rehearsal.'],
    effect: (member, step) => serverVerbs.start.effect!(member, { ...step }),
  },
  load: {
    about: "Stops or starts the producers: the rehearsal's own, and yours in the runbook. Undone by the opposite.",
    example: 'load: off',
    instruction: (of) => [of === 'off' ? 'Stop your producers.' : 'Start your producers.'],
    effect: (_, { of, state }) => {
      state.hasProducers = of === 'on';
    },
    undo: ({ of }) => ({ verb: 'load', of: of === 'on' ? 'off' : 'on' }),
  },
};

const opposites: Readonly<Record<string, string>> = { wipeWritePerm: 'addWritePerm', addWritePerm: 'wipeWritePerm' };

function callOn(member: SiteMember, { of, state, masters }: StepContext<'mqadmin'>) {
  const call = localCallOf(of, state.site, placeholderValuesOf(state.site, member, masters));
  return { ...call, updated: brokersUpdatedBy(call, state.site, (one) => state.group(one.group!).master === one) };
}

function administer(member: SiteMember, step: StepContext<'mqadmin'>): void {
  const [{ command, options, updated }, { state }] = [callOn(member, step), step];
  // Producers still find a group through any NameServer that the command leaves out.
  const isEverywhere = state.site.namesrvs.every(
    ({ address }) => options.get('n')?.split(';').includes(address) ?? true,
  );
  if (command.name in opposites && isEverywhere)
    state.changeGroup(options.get('b')!, { isUnrouted: command.name === 'wipeWritePerm' });
  for (const broker of updated) {
    const setting = { [options.get('k')!]: options.get('v')! };
    state.changeLive(broker, setting);
    state.change(broker, { settings: { ...state.of(broker).settings, ...setting } });
  }
}

function undoOfCall(step: StepContext<'mqadmin'>): PlanAction | null {
  const {
    command,
    updated: [broker],
  } = callOn(step.members[0]!, step);
  if (command.name in opposites) return { verb: 'mqadmin', of: step.of.with(0, opposites[command.name]!) };
  if (broker === undefined) return null;
  const { options } = adminCallOf(step.of)!;
  const key = options.get('k')!;
  const former = step.state.of(broker).settings[key] ?? liveDefaults[key];
  if (former === undefined) return null;
  const args = [...new Map(options).set('v', String(former))].flatMap(([short, value]) => [`-${short}`, value]);
  return { verb: 'mqadmin', of: [command.name, ...args] };
}
