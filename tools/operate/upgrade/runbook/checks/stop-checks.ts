// Checks that the runbook adds before a step. The plan omits them because a rehearsal knows these facts, but an
// operator must look them up.
import { t } from '../../../../base/text/language.ts';
import { changesProcess } from '../../../../lab/upgrade/effects.ts';
import type { InitialMasters } from '../../../../lab/upgrade/script/script-step.ts';
import { hasSavedOffset, stillAlignedRow } from './alignment-checks.ts';
import type { CheckSubject } from './check-subject.ts';
import { addressOf, listedAddressesAwkRules } from './check-subject.ts';
import { type OperatorCheck, toOperatorCheck, checksForConditions } from './checks.ts';
import { awkString, sleepCommand } from './output-test.ts';
import { roleModeOf } from '../../../../lab/cluster/cluster-server.ts';

/**
 * Returns the extra checks before a step that stops brokers: that the broker is not the master, and that the commit
 * logs are still aligned.
 * @param subject the step's servers in their state before the step
 */
export function checksBeforeStop(subject: CheckSubject, masters: InitialMasters): OperatorCheck[] {
  if (subject.step.effects.process !== 'stops' || subject.first.role !== 'broker') return [];
  return [...notMaster(subject, masters), ...lastComparison(subject)];
}

/**
 * Returns the wait for producers to refresh their routes before a master is frozen. A frozen master refuses the sends
 * of producers that have not yet learned that its group accepts no writes.
 */
export function checksBeforeFreeze(subject: CheckSubject): OperatorCheck[] {
  const { effects, before } = subject.step;
  const needsWait = effects.appends === 'freezes' && !before.includes('routes refreshed');
  return needsWait ? checksForConditions(subject, ['routes refreshed']) : [];
}

/**
 * Checks that the server to be stopped is not the master. A rolling upgrade restarts the master last, and the real
 * cluster may have elected a different master than the rehearsal did.
 */
function notMaster(subject: CheckSubject, masters: InitialMasters): OperatorCheck[] {
  const { first: member, members, step, files } = subject;
  const master = masters.get(member.group!);
  const mode = roleModeOf(member.settings ?? {});
  if (members.length > 1 || mode === 'fixed' || master === undefined || master === member) return [];
  const next = files.script.find(({ number, effects }) => number > step.number && changesProcess(effects));
  if (next?.effects.process !== 'starts') return [];
  const expected = t`${member.name} is not the ${mode === 'dledger' ? 'leader' : 'master'}, which has BID 0. If it is, swap it with ${master.name} in the remaining steps, and in their rollback.`;
  const row = { expected, commands: [subject.clusterList], remedy: t`Swap the two brokers, as the step says.` };
  const isListed = subject.isListedByAddress(member);
  const isMember = isListed ? `$4 == ${awkString(addressOf(member))}` : `${listedAddressesAwkRules} ($4 in listed)`;
  const sources = isListed ? row.commands : [subject.settings(member), ...row.commands];
  const test = { sources, rules: `${isMember} && $3 > 0 { slave++ }`, passes: 'slave' };
  return [toOperatorCheck('not the master', { ...row, test }, subject)];
}

/**
 * Returns the `still aligned` checks for a stop that directly precedes a step that needs equal commit logs. Stopped
 * brokers report no offsets, so this is the last chance to compare them. If no offset was saved earlier, the check of
 * the next step compares the stores instead.
 */
function lastComparison(subject: CheckSubject): OperatorCheck[] {
  const { step, files } = subject;
  const next = files.script[step.number];
  if (next === undefined || next.effects.process === 'stops' || !next.before.includes('aligned')) return [];
  return step.groups
    .filter((group) => hasSavedOffset(group, step.number, subject))
    .map((group) => toOperatorCheck('still aligned', stillAlignedRow(group, subject), subject));
}

/**
 * Returns, by step number, a wait for each step that closes a group to writes just after another group was reopened. A
 * producer returns to a reopened group only when it refreshes its routes, and its sends fail if the next group closes
 * before that.
 * @param changes the groups that each step closes and opens, in the order in which the steps or their rollbacks run
 */
export function routeRefreshWaits(
  changes: readonly {
    readonly number: number;
    readonly closes: readonly string[];
    readonly opens: readonly string[];
  }[],
): Map<number, OperatorCheck> {
  const waits = new Map<number, OperatorCheck>();
  let reopened: readonly string[] = [];
  for (const { number, closes, opens } of changes) {
    const others = reopened.filter((group) => !closes.includes(group));
    if (closes.length > 0 && others.length > 0) {
      const expected = t`${others.join(', ')} has accepted writes for 30 s, so that producers know it again.`;
      waits.set(number, {
        name: 'routes refreshed',
        expected,
        commands: [],
        test: { sources: [sleepCommand(30)] },
        remedy: '',
      });
    }
    if (closes.length + opens.length > 0) reopened = opens;
  }
  return waits;
}
