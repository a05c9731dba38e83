// If several servers share a configuration, a setting is added when the first of them is upgraded, and must stay until
// that server is rolled back. Otherwise a server that is still on the new release would restart without it.

import { t } from '../../../base/text/language.ts';
import type { StepContexts } from './delivered-settings.ts';
import { type Instruction, textPart } from './instruction.ts';
import type { InstructionContext } from './instruction-context.ts';

/** Keys that the new release needs or is advised to have, and that are safe to leave set on the old release. */
const safeOnOldRelease = new Set([
  'inSyncReplicas',
  'totalReplicas',
  'minInSyncReplicas',
  'allAckInSyncStateSet',
  'slaveReadEnable',
  'timerEnableRetryUntilSuccess',
  'flushDiskType',
]);

interface Step {
  readonly rollback: { readonly hand: readonly Instruction[] } | null;
}

/**
 * Defers the removal of a shared setting to the rollback of the first step that set it.
 * @param contexts one entry per step
 */
export function deferSharedSettingsRollback<S extends Step>(
  script: readonly S[],
  contexts: readonly StepContexts[],
): S[] {
  const changes = contexts.map((context) => [...context.values()].map(sharedChangeOf));
  return script.map((step, index) => {
    const firsts = changes[index]!.map((change) =>
      change === null ? index : changes.findIndex((all) => all.includes(change)),
    );
    if (step.rollback === null || firsts.includes(index)) return step;
    const text = t`Leave the settings as they are: servers that still run the new release read the same configuration. The rollback of step ${firsts[0]! + 1} undoes them. A server that starts before that has them until its next restart.`;
    const hand = [{ host: step.rollback.hand[0]?.host ?? null, parts: [textPart(text)] }];
    return { ...step, rollback: { ...step.rollback, hand } };
  });
}

/** Returns a key that identifies a change of shared settings whose rollback is deferred; null for any other change. */
function sharedChangeOf({ effects, changes, operations, state }: InstructionContext): string | null {
  const isKept =
    effects.files === 'sets' && operations.sharesConf && changes.every(({ key }) => safeOnOldRelease.has(key));
  return isKept && changes.length > 0 ? JSON.stringify([operations.conf(state.isSwitched), changes]) : null;
}
