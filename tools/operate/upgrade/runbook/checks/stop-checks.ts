// Checks that the runbook adds before a stop. The plan omits them because a rehearsal knows these facts, but an operator must look them up.

import { t } from '../../../../base/text/language.ts';
import type { Masters, ScriptStep } from '../../../../lab/upgrade/script.ts';
import { roleModeOf } from '../../../../lab/upgrade/site.ts';
import type { OperatorCheck, StepCheckBuilder } from './checks.ts';
import { changesProcess } from '../../../../lab/upgrade/effects.ts';

export function checksBeforeStop(
  step: ScriptStep,
  script: readonly ScriptStep[],
  masters: Masters,
  build: StepCheckBuilder,
): OperatorCheck[] {
  if (step.effects.process !== 'stops' || step.members[0]!.role !== 'broker') return [];
  return [...notMaster(step, script, masters, build), ...lastComparison(step, script, build)];
}

/**
 * Checks that the server to be stopped is not the master. A rolling upgrade restarts the master last, and the real
 * cluster may have elected a different master than the rehearsal did.
 */
function notMaster(step: ScriptStep, script: readonly ScriptStep[], masters: Masters, build: StepCheckBuilder) {
  const [member, ...others] = step.members;
  const [master, mode] = [masters.get(member!.group!), roleModeOf(member!.settings ?? {})];
  if (others.length > 0 || mode === 'fixed' || master === undefined || master === member) return [];
  const next = script.find(({ number, effects }) => number > step.number && changesProcess(effects));
  if (next?.effects.process !== 'starts') return [];
  const expected = t`${member!.name} is not the ${mode === 'dledger' ? 'leader' : 'master'}, which has BID 0. If it is, swap it with ${master.name} in the remaining steps, and in their rollback.`;
  return [{ ...build(step, ['online'])[0]!, expected, definition: undefined }];
}

/** Stopped brokers report no offsets, so the stop before a step that needs equal logs is the last chance to compare. */
function lastComparison(step: ScriptStep, script: readonly ScriptStep[], build: StepCheckBuilder) {
  const next = script[step.number];
  if (next === undefined || next.effects.process === 'stops' || !next.before.includes('aligned')) return [];
  const expected = t`commitLogMaxOffset of ${step.members.map(({ name }) => name).join(', ')} is still the value that the other replicas had when they stopped. If it has grown, start them again, and wait until the offsets are equal.`;
  return [{ ...build(step, ['aligned'])[0]!, expected, definition: undefined }];
}
