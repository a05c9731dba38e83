import { t } from '../../../base/text/language.ts';
import type { InstructionContext } from './instruction-context.ts';
import { type InstructionPart, textPart } from './instruction.ts';

/**
 * An awk program that prints the id of the replica that `getSyncStateSet` lists as in sync at `address`. \047 is a
 * single quote.
 */
const idOfAddress = String.raw`/^InSyncReplica/ && index($0, "\047" address "\047") { print $4 }`;

/**
 * Returns the instruction that makes a broker the master. The controllers assign the broker ids, so the command looks
 * the id up when it runs.
 */
export function electMasterInstruction({ operations, values, isUpgraded }: InstructionContext): InstructionPart[] {
  const { name, address, controller = '', cluster = '', group = '' } = values;
  const mqadmin = (...args: string[]) => operations.mqadmin(args, isUpgraded);
  const record = mqadmin('getSyncStateSet', '-a', controller, '-b', group);
  const lastArgument = {
    query: record.argv,
    filter: ['awk', '-F', '[=,]', '-v', `address=${address}`, idOfAddress],
  };
  return [
    textPart(t`If this shows ${address} as MasterAddr, skip the next command:`),
    { ...record, readOnly: true },
    textPart(t`Make ${name} the master. This fails unless the SyncStateSet has a broker at ${address}:`),
    { ...mqadmin('electMaster', '-a', controller, '-c', cluster, '-bn', group, '-b'), lastArgument },
  ];
}
