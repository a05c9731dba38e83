import type { Settings } from '../../../base/input/settings-file.ts';
import { frozenTimers, notRunning } from '../rules/process-rules.ts';
import type { SiteMember } from '../site.ts';
import { roleOf } from '../synchronous-replication.ts';
import { type Verbs, applying, areOpen, areServed } from './verb.ts';
import type { StepContext } from '../step-context.ts';

const forbid = { run: ['mqadmin', 'updateBrokerConfig', '-b', '{address}', '-k', 'brokerPermission', '-v', '4'] };
const live =
  (settings: Settings) =>
  (member: SiteMember, { state }: StepContext) =>
    state.changeLive(member, settings);
const untilForbidden = (step: StepContext) => applying({ 'writes forbidden': areServed(step) && !areOpen(step) });

export const writeVerbs: Verbs<'forbid writes' | 'allow writes' | 'suspend writes' | 'freeze' | 'unfreeze'> = {
  'forbid writes': {
    about:
      'Sets brokerPermission=4 in the running broker and its file, and waits until the routes show it. Undone by `allow writes`.',
    example: 'forbid writes: master',
    instruction: () => [
      { use: 'back up conf' },
      'Forbid writes to {name}:',
      forbid,
      { use: 'restore conf' },
      { use: 'keep writes forbidden' },
      'Producers stop sending to {group} within 30 s, when they refresh their routes.',
    ],
    before: (step) => applying({ online: areServed(step) }),
    rules: [notRunning],
    effect(member, { state }) {
      state.changeLive(member, { brokerPermission: 4 });
      state.change(member, { hasConfBackup: true });
    },
    after: untilForbidden,
    undo: () => ({ verb: 'allow writes', of: null }),
  },
  'allow writes': {
    about:
      'Sets brokerPermission=6 likewise, and waits until the group acknowledges messages. Undone by `forbid writes`.',
    example: 'allow writes: master',
    instruction: () => [{ use: 'allow writes' }],
    rules: [notRunning],
    effect: live({ brokerPermission: 6 }),
    after: (step) => applying({ acknowledged: areOpen(step) && step.state.modeOf(step.members[0]!) !== 'dledger' }),
    // The verb's own instruction would overwrite the backup from before the upgrade.
    undo: () => ({ verb: 'forbid writes', of: null, hand: [{ use: 'forbid writes' }] }),
  },
  'suspend writes': {
    about: 'Forbids writes until the broker restarts. Undone by `allow writes`.',
    example: 'suspend writes: master',
    instruction: () => [{ use: 'back up conf' }, 'Forbid writes to {name}:', forbid, { use: 'restore conf' }],
    rules: [notRunning],
    effect: live({ brokerPermission: 4 }),
    after: untilForbidden,
    undo: () => ({ verb: 'allow writes', of: null }),
  },
  freeze: {
    about:
      'Stops a 4.x master from appending even its own delayed messages and retries, until it restarts. It still replicates. Undone by `unfreeze`.',
    example: 'freeze: master',
    instruction: () => [
      'Check that the disk of the logs of {name} has room, and wait until writes have been forbidden for 30 s. The role SLAVE then makes it keep due delayed messages and retries for later, while it still replicates its log.',
      { use: 'freeze' },
      'The output must contain "update broker config success". Go on without delay: while a transaction is open, the frozen master can take most of a core and log megabytes of errors per second. The transaction is kept.',
    ],
    rules: [notRunning, frozenTimers],
    effect: live({ brokerRole: 'SLAVE' }),
    undo: () => ({ verb: 'unfreeze', of: null }),
  },
  unfreeze: {
    about: 'Lets a frozen master append again.',
    example: 'unfreeze: master',
    instruction: () => [{ use: 'unfreeze' }],
    rules: [notRunning],
    effect: (member, { state }) => state.changeLive(member, { brokerRole: roleOf(state.of(member).settings) }),
  },
};
