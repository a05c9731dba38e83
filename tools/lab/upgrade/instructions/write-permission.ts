// `mqadmin updateBrokerConfig` makes a broker write every setting, including the defaults of its release, into its
// configuration file (Configuration#persist). The broker would keep those values on later releases, and differ from its
// replicas. These instructions put the operator's own file back, and change only `brokerPermission` in it.

import path from 'node:path';
import { t } from '../../../base/text/language.ts';
import { command, type InstructionPart, textPart } from './instruction.ts';
import type { InstructionContext } from './instruction-context.ts';

/**
 * A system topic of every broker, which no setting makes read-only. Its route therefore shows whether the broker as a
 * whole accepts writes.
 */
export const alwaysWritableTopic = 'SELF_TEST_TOPIC';

type Permission = '4' | '6';

/** Returns the instructions that change a setting of a running broker, and leave its configuration file as it was. */
export function liveUpdateInstruction(
  text: string,
  key: string,
  value: string,
  context: InstructionContext,
): InstructionPart[] {
  const { operations, values, isUpgraded } = context;
  return [
    ...configCopyInstruction('back up', 'saved', context),
    textPart(text),
    operations.mqadmin(['updateBrokerConfig', '-b', values.address!, '-k', key, '-v', value], isUpgraded),
    ...configCopyInstruction('restore', 'saved', context),
  ];
}

/** Returns the instructions that set `brokerPermission` both in a running broker and for its next start. */
export function permissionUpdateInstruction(permission: Permission, context: InstructionContext): InstructionPart[] {
  const text = t`${permission === '4' ? t`Forbid` : t`Allow`} writes to ${context.values.name}:`;
  return [
    ...liveUpdateInstruction(text, 'brokerPermission', permission, context),
    ...permissionEditInstruction(permission, context),
  ];
}

/**
 * Returns the instructions that set `brokerPermission` for a broker's next start. The edit is omitted if it would
 * restart the broker, or if other replicas share the file: they would then refuse writes after a failover.
 */
export function permissionEditInstruction(permission: Permission, context: InstructionContext): InstructionPart[] {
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

/**
 * Returns the instructions that back up or restore a configuration file. There are none for a configuration inside a
 * manifest or a command, because a broker cannot rewrite that.
 */
export function configCopyInstruction(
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
