// `mqadmin updateBrokerConfig` makes a broker write every setting, including the defaults of its release, into its
// configuration file (Configuration#persist). The broker would keep those values on later releases, and differ from its
// replicas. These instructions put the operator's own file back, and change only `brokerPermission` in it.

import path from 'node:path';
import { t } from '../../../base/text/language.ts';
import { command, type InstructionPart, textPart } from './instruction.ts';
import type { InstructionContext } from './instruction-context.ts';

type Permission = '4' | '6';

/** Changes a setting of a running broker, and leaves its file as it was. */
export function liveUpdate(text: string, key: string, value: string, context: InstructionContext): InstructionPart[] {
  const { operations, values, isUpgraded } = context;
  return [
    ...confCopy('back up', 'saved', context),
    textPart(text),
    operations.mqadmin(['updateBrokerConfig', '-b', values.address!, '-k', key, '-v', value], isUpgraded),
    ...confCopy('restore', 'saved', context),
  ];
}

/** Sets the permission of a running broker, and of its next start. */
export function permissionUpdate(permission: Permission, context: InstructionContext): InstructionPart[] {
  const text = t`${permission === '4' ? t`Forbid` : t`Allow`} writes to ${context.values.name}:`;
  return [...liveUpdate(text, 'brokerPermission', permission, context), ...permissionEdit(permission, context)];
}

/**
 * Sets the permission for a broker's next start. The edit is left out if it would restart the broker, or reach other
 * replicas, which would then refuse writes after a failover.
 */
export function permissionEdit(permission: Permission, context: InstructionContext): InstructionPart[] {
  const { operations, state, values, givenPermission } = context;
  const { publishConf = [], applyConf = [], sharesConf = false } = operations;
  const conf = operations.conf(state.isSwitched);
  if (sharesConf || (operations.hostPath !== undefined && conf.within !== null && applyConf.length === 0))
    return permission === '4'
      ? [textPart(t`A restart of ${values.name} allows writes again. Stop the producers if that must not happen.`)]
      : [];
  const open = givenPermission === '4' ? '6' : givenPermission;
  const [from, to] = permission === '4' ? [open, '4'] : ['4', open];
  return [
    { kind: 'settings', ...conf, changes: [{ key: 'brokerPermission', from, to }] },
    ...publishConf,
    ...applyConf,
  ];
}

/** Backs up or restores a configuration file. A broker cannot rewrite one that is part of a manifest or a command. */
export function confCopy(
  direction: 'back up' | 'restore',
  suffix: 'before-upgrade' | 'saved',
  { operations, state }: InstructionContext,
): InstructionPart[] {
  const { file, within, pathOnHost } = operations.conf(state.isSwitched);
  if (within !== null) return [];
  const original = pathOnHost ?? `./${path.basename(file)}`;
  const copy = (...files: string[]) =>
    command(
      operations.host,
      ['cp', '-p', ...files],
      pathOnHost === null ? { beside: file } : { goesWith: direction === 'restore' ? 'previous' : 'next' },
    );
  return direction === 'restore'
    ? [textPart(t`Restore the configuration:`), copy(`${original}.${suffix}`, original)]
    : [
        textPart(t`Back up the configuration, which updateBrokerConfig rewrites:`),
        copy(original, `${original}.${suffix}`),
      ];
}
