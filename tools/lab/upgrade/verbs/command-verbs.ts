import { t } from '../../../base/text/language.ts';
import { knownIssues } from '../../../model/known-issues/known-issue.ts';
import type { PlanAction } from '../action.ts';
import {
  parseAdminCall,
  brokersUpdatedBy,
  isQuerySubcommand,
  localizeAdminCall,
  runAdminCall,
} from '../commands/admin-call.ts';
import { type Condition, conditionMeanings } from '../conditions/condition.ts';
import { absentKeyDefaults } from '../run/initial-state.ts';
import { alwaysWritableTopic } from '../instructions/write-permission.ts';
import type { TemplatePart } from '../instructions/instruction-schema.ts';
import { placeholderValuesOf } from '../instructions/placeholders.ts';
import { commandRules } from '../rules/command-rules.ts';
import { laggingElectionRule, learnerElectionRule, successorRules } from '../rules/successor-rules.ts';
import { adminTargetStoppedRule } from '../rules/process-rules.ts';
import type { SiteMember } from '../site.ts';
import {
  type InstructionParts,
  type VerbDefinitions,
  applicableConditions,
  areGroupsWritable,
  areGroupsServed,
  mqadminQuery,
} from './verb.ts';
import type { StepContext } from '../state/step-context.ts';
import { routeUndoSubcommands, resolvePlannedAdminCall } from '../commands/planned-call.ts';
import type { ActionContext } from './action-context.ts';

const status = mqadminQuery('brokerStatus', '-b', '{address}');
const record = mqadminQuery('getSyncStateSet', '-a', '{controller}', '-b', '{group}');
const offsets = (address: string) => mqadminQuery('brokerConsumeStats', '-b', address);

/**
 * The operator's instruction for waiting for each condition. The runbook adds what the output of the commands must
 * show.
 */
const waits: Readonly<Partial<Record<Condition, InstructionParts>>> = {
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
  led: ['Wait until the controllers have a leader:', mqadminQuery('getControllerMetaData', '-a', '{address}')],
};
const queries: Readonly<Partial<Record<Condition, TemplatePart>>> = {
  elected: record,
  'master elected': record,
  'in the SyncStateSet': record,
  'group unknown': record,
  online: mqadminQuery('clusterList', '-n', '{namesrvs}'),
  acknowledged: mqadminQuery('clusterList', '-n', '{namesrvs}'),
  'writes forbidden': mqadminQuery('topicRoute', '-n', '{namesrvs}', '-t', alwaysWritableTopic),
};
const queriesFor = (condition: Condition) =>
  [queries[condition] ?? waits[condition] ?? []].flat().filter((part) => typeof part !== 'string');

/** The known issues whose workaround the operator must read before a command. */
const issuesOfCommands: Readonly<Record<string, string>> = {
  deleteTopic: 'deleted-topic-stays-on-slaves',
  deleteSubGroup: 'deleted-offsets-stay-on-slaves',
};

export const commandVerbs: VerbDefinitions<'wait' | 'check' | 'pause' | 'mqadmin' | 'run'> = {
  wait: {
    about: 'Waits until a condition holds.',
    example: 'wait: aligned',
    title: () => t`Wait for`,
    effects: { waits: 'until condition' },
    argumentEffects: (condition) => ({ condition }),
    hasKnownEdits: true,
    manualSeconds: [5, 30],
    instruction: (of) => waits[of] ?? [t`Wait until ${conditionMeanings()[of]}.`, ...queriesFor(of)],
    // `nothing pending` is also made a postcondition, so that the runbook shows the commands that check it, which its
    // instruction lacks.
    after: ({ of }) => applicableConditions({ 'nothing pending': of === 'nothing pending' }),
    undo: (step) => (step.of === 'aligned' && areGroupsServed(step) ? { verb: 'wait', of: 'caught up' } : null),
  },
  check: {
    about: 'Fails unless a condition holds already.',
    example: 'check: online',
    title: () => t`Check`,
    effects: { waits: 'checks condition' },
    argumentEffects: (condition) => ({ condition }),
    manualSeconds: [5, 15],
    instruction: (of) => [t`Check that ${conditionMeanings()[of]}.`, ...queriesFor(of)],
  },
  pause: {
    about: 'Lets time pass. A pause proves nothing about the servers, so no rule accepts it in place of a `wait`.',
    example: 'pause: 30s',
    title: () => t`Pause for`,
    effects: { waits: 'for time' },
    argumentEffects: (pauseSeconds) => ({ pauseSeconds }),
    instruction: (seconds) => [t`Wait ${seconds} seconds.`],
  },
  mqadmin: {
    about:
      'Runs an mqadmin command against the local copy, without a shell, and fails on an error. wipeWritePerm, addWritePerm and updateBrokerConfig of brokerPermission or a key in the file are undone; give other changes a `rollback`.',
    example: 'mqadmin: wipeWritePerm -b {group}',
    title: () => t`Run mqadmin for`,
    effects: { command: 'mqadmin' },
    argumentEffects: (adminArguments) => ({ adminArguments }),
    manualSeconds: [5, 15],
    run: runMqadmin,
    instruction: (args) => {
      const words = ['mqadmin', ...args, ...(parseAdminCall(args)!.options.has('n') ? [] : ['-n', '{namesrvs}'])];
      if (isQuerySubcommand(args[0]!)) return [{ read: words }];
      const issue = knownIssues().find(({ id }) => id === issuesOfCommands[parseAdminCall(args)!.command.name]);
      return [...(issue === undefined ? [] : [issue.title, issue.avoid!.text]), { run: words }];
    },
    rules: [adminTargetStoppedRule, ...commandRules, learnerElectionRule, ...successorRules, laggingElectionRule],
    after: (step) => {
      const { command, options } = parseAdminCall(step.of)!;
      if (!(command.name in routeUndoSubcommands) && options.get('k') !== 'brokerPermission') return [];
      return applicableConditions({
        acknowledged: areGroupsWritable(step),
        'writes forbidden': areGroupsServed(step) && !areGroupsWritable(step) && command.name === 'wipeWritePerm',
      });
    },
    undo: undoOfCall,
  },
  run: {
    about: 'Puts any other command into the runbook, marked as not rehearsed. It is never run.',
    example: '{ run: /opt/ops/silence-alerts.sh, on: master }',
    title: () => t`Run a command for`,
    effects: { command: 'shell' },
    argumentEffects: (shellCommand) => ({ shellCommand }),
    manualSeconds: [5, 15],
    instruction: (of) => ['Not rehearsed:', typeof of === 'string' ? { shell: of } : { run: of }],
  },
};

function undoOfCall(step: StepContext<'mqadmin'>): PlanAction | null {
  const { command, updated } = resolvePlannedAdminCall(step.of, step.members[0]!, step);
  const [broker] = updated;
  if (command.name in routeUndoSubcommands)
    return { verb: 'mqadmin', of: step.of.with(0, routeUndoSubcommands[command.name]!) };
  if (broker === undefined) return null;
  const { options } = parseAdminCall(step.of)!;
  const key = options.get('k')!;
  const former = step.state.of(broker).settings[key] ?? absentKeyDefaults[key];
  if (former === undefined) return null;
  const args = [...new Map(options).set('v', String(former))].flatMap(([short, value]) => [`-${short}`, value]);
  return { verb: 'mqadmin', of: [command.name, ...args] };
}

async function runMqadmin(member: SiteMember, { of: args, site, masters }: ActionContext<'mqadmin'>): Promise<string> {
  const call = localizeAdminCall(args, site, placeholderValuesOf(site, member, masters));
  await runAdminCall(call, site);
  // Record the change in the lab's copy of the configuration. The broker saves it in its file, but the lab rewrites
  // that file at the next edit.
  for (const { prepared } of brokersUpdatedBy(call, site, (broker) => masters.get(broker.group!) === broker))
    prepared.reconfigure({ config: { ...prepared.config, [call.options.get('k')!]: call.options.get('v')! } });
  return `mqadmin ${call.command.name} succeeded`;
}
