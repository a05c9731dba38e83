import { splitRegistrationRule } from '../rules/command-rules.ts';
import { frozenTimersRule, notRunningRule } from '../rules/process-rules.ts';
import { type SiteMember, type Site, isRunning } from '../site.ts';
import { configuredBrokerRole } from '../script/synchronous-replication.ts';
import { type VerbDefinitions, applicableConditions, areGroupsWritable, areGroupsServed } from './verb.ts';
import type { StepContext } from '../state/step-context.ts';
import { t } from '../../../base/text/language.ts';

const forbid = { run: ['mqadmin', 'updateBrokerConfig', '-b', '{address}', '-k', 'brokerPermission', '-v', '4'] };

const untilForbidden = (step: StepContext) =>
  applicableConditions({ 'writes forbidden': areGroupsServed(step) && !areGroupsWritable(step) });

export const writeVerbs: VerbDefinitions<'forbid writes' | 'allow writes' | 'suspend writes' | 'freeze' | 'unfreeze'> =
  {
    'forbid writes': {
      about:
        'Sets brokerPermission=4 in the running broker and its file, and waits until the routes show it. Undone by `allow writes`.',
      example: 'forbid writes: master',
      title: () => t`Forbid writes to`,
      effects: { writes: 'forbids' },
      isForBrokers: true,
      hasKnownEdits: true,
      manualSeconds: [5, 15],
      run: (member, { site }) => permit(member, 4, site),
      instruction: () => [
        { use: 'back up conf' },
        'Forbid writes to {name}:',
        forbid,
        { use: 'restore conf' },
        { use: 'keep writes forbidden' },
        'Producers stop sending to {group} within 30 s, when they refresh their routes.',
      ],
      before: (step) => applicableConditions({ online: areGroupsServed(step) }),
      rules: [notRunningRule, splitRegistrationRule],
      after: untilForbidden,
      undo: () => ({ verb: 'allow writes', of: null }),
    },
    'allow writes': {
      about:
        'Sets brokerPermission=6 likewise, and waits until the group acknowledges messages. Undone by `forbid writes`.',
      example: 'allow writes: master',
      title: () => t`Allow writes to`,
      effects: { writes: 'allows' },
      isForBrokers: true,
      manualSeconds: [5, 15],
      run: (member, { site }) => permit(member, 6, site),
      instruction: () => [
        { use: 'allow writes' },
        'Producers return to {group} within 30 s. Close no other group before that.',
      ],
      rules: [notRunningRule],
      after: (step) =>
        applicableConditions({
          acknowledged: areGroupsWritable(step) && step.state.modeOf(step.members[0]!) !== 'dledger',
        }),
      // Use a different instruction for the undo, because the default one of `forbid writes` would overwrite the
      // configuration backup from before the upgrade.
      undo: () => ({ verb: 'forbid writes', of: null, hand: [{ use: 'forbid writes' }] }),
    },
    'suspend writes': {
      about: 'Forbids writes until the broker restarts. Undone by `allow writes`.',
      example: 'suspend writes: master',
      effects: { writes: 'suspends' },
      isForBrokers: true,
      run: (member, { site }) => changeLive(member, 'brokerPermission', '4', site),
      instruction: () => [{ use: 'back up conf' }, 'Forbid writes to {name}:', forbid, { use: 'restore conf' }],
      rules: [notRunningRule, splitRegistrationRule],
      after: untilForbidden,
      undo: () => ({ verb: 'allow writes', of: null }),
    },
    freeze: {
      about:
        'Stops a 4.x master from appending even its own delayed messages and retries, until it restarts. It still replicates. Undone by `unfreeze`.',
      example: 'freeze: master',
      title: () => t`Freeze the log of`,
      effects: { appends: 'freezes' },
      isForBrokers: true,
      hasKnownEdits: true,
      // This includes the 30 s that the operator first waits for the producers to refresh their routes.
      manualSeconds: [35, 60],
      // Change only the running process: a broker with id 0 and the role SLAVE in its file does not start.
      run: (member, { site }) => changeLive(member, 'brokerRole', 'SLAVE', site),
      instruction: () => [
        'Check that the disk of the logs of {name} has room, and wait until writes have been forbidden for 30 s. The role SLAVE then makes it keep due delayed messages and retries for later, while it still replicates its log.',
        { use: 'freeze' },
        'The output must contain "update broker config success". Go on without delay: while a transaction is open, the frozen master can take most of a core and log megabytes of errors per second. The transaction is kept.',
      ],
      rules: [notRunningRule, frozenTimersRule],
      undo: () => ({ verb: 'unfreeze', of: null }),
    },
    unfreeze: {
      about: 'Lets a frozen master append again.',
      example: 'unfreeze: master',
      title: () => t`Unfreeze the log of`,
      effects: { appends: 'resumes' },
      isForBrokers: true,
      run: (member, { site }) => changeLive(member, 'brokerRole', configuredBrokerRole(member.prepared.config), site),
      instruction: () => [{ use: 'unfreeze' }],
      rules: [notRunningRule],
    },
  };

/** Sets the permission on the running broker and in the file for its next start, where a broker would also save it. */
async function permit(member: SiteMember, brokerPermission: number, site: Site): Promise<string> {
  const { prepared, address, name } = member;
  if (isRunning(member))
    await site.cluster.operator.updateConfig('broker', address, 'brokerPermission', String(brokerPermission));
  prepared.reconfigure({ config: { ...prepared.config, brokerPermission } });
  return `${name}: brokerPermission=${brokerPermission}`;
}

/** Changes a setting of the running process only. */
async function changeLive(member: SiteMember, key: string, value: string, site: Site): Promise<string> {
  const { prepared, address, name } = member;
  if (!isRunning(member)) return `${name} is not running`;
  await site.cluster.operator.updateConfig('broker', address, key, value);
  prepared.reconfigure({ config: prepared.config });
  return `${name}: ${key}=${value}`;
}
