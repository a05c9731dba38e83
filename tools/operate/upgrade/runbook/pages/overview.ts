// Builds the overview table that begins a runbook and ends a rehearsal's output. It has one row for each repetition of
// a stage, such as one for each server.

import { isSettingTrue } from '../../../../base/input/settings-file.ts';
import { groupConsecutive } from '../../../../base/runs.ts';
import { t, translatedCount } from '../../../../base/text/language.ts';
import { secondsText } from '../../../../base/text/units.ts';
import { distinctByJson } from '../../../../lab/upgrade/instructions/instruction.ts';
import { brokersEnteringControllerMode } from '../../../../lab/upgrade/script/leaving-controller-mode.ts';
import type { InitialMasters } from '../../../../lab/upgrade/script/script-step.ts';
import type { ScriptStep } from '../../../../lab/upgrade/script/script.ts';
import { type SiteMember, groupsOf } from '../../../../lab/upgrade/site.ts';
import { pluralRoleNames } from '../../plan/fit.ts';
import type { MeasuredOutage } from '../../rehearsal/result/measured-outages.ts';
import { type MessageTally, tallyOf } from '../../rehearsal/result/step-messages.ts';
import { durationRangeText } from '../manual-duration.ts';
import type { RollbackResult } from '../../rehearsal/rollback.ts';
import { displayText } from './display-text.ts';
import { type Outage, stepRange } from '../outages.ts';
import { changedKeys } from '../../../../lab/upgrade/effects.ts';
import { actionText } from '../../../../lab/upgrade/verbs/verbs.ts';

interface OverviewInput {
  readonly masters: InitialMasters;
  /** The results of the rehearsal; null after a dry run. */
  readonly rehearsed: {
    readonly steps: readonly unknown[];
    readonly outages?: readonly MeasuredOutage[];
    readonly messages?: readonly MessageTally[];
    readonly wayBack?: RollbackResult | null;
  } | null;
  readonly script: readonly ScriptStep[];
  readonly outages: readonly Outage[];
  readonly from: string;
  readonly to: string;
}

/** If a stage is repeated more often than this, all of its repetitions share one row. So do those on other servers than brokers. */
const passesMax = 3;

export function buildOverviewTable(input: OverviewInput): string[][] {
  const passes = groupConsecutive(input.script, ([first], { pass }) => first!.pass === pass);
  const rows = groupConsecutive(passes, ([first], [step]) => first![0]!.stage === step!.stage).flatMap((same) =>
    same.length > passesMax || !same.flat().some(changesBrokers) ? [same.flat()] : same,
  );
  const lost = (cell: string) => (input.rehearsed === null ? [] : [cell]);
  const [change, stop] = rollbackCells(input);
  const afterRollback = input.rehearsed?.wayBack?.messageCheck;
  return [
    [t`Steps`, t`Servers`, t`Change`, ...lost(t`Lost`), t`Writes stop`],
    ...rows.map((steps) =>
      [stepRange(steps[0]!.number, steps.at(-1)!.number), serversText(steps, input), changeText(steps, input)].concat(
        lost(lostText(steps.flatMap(({ number }) => input.rehearsed?.messages?.[number - 1] ?? []))),
        stopText(steps, input),
      ),
    ),
    [t`Rollback`, '', change, ...lost(afterRollback ? lostText([tallyOf(afterRollback)]) : ''), stop],
  ].map((cells) => cells.map(displayText));
}

const changesBrokers = ({ effects, members }: ScriptStep) =>
  effects.waits === undefined && members.some(({ role }) => role === 'broker');

function lostText(tallies: readonly MessageTally[]): string {
  if (tallies.length === 0) return t`not checked`;
  if (tallies.some(({ lost }) => lost === null)) return t`not counted`;
  const total = (key: keyof MessageTally) => tallies.reduce((sum, tally) => sum + tally[key]!, 0).toLocaleString('en');
  return t`${total('lost')} of ${total('acknowledged')}`;
}

function serversText(steps: readonly ScriptStep[], { masters }: OverviewInput): string {
  const acting = steps.filter(({ effects }) => effects.waits !== 'until condition');
  const members = [...new Set((acting.length > 0 ? acting : steps).flatMap((step) => step.members))];
  const [{ name, group }] = members as [SiteMember];
  if (members.length === 1)
    return group === null ? name : masters.get(group) === members[0] ? t`${name}, master` : t`${name}, slave`;
  const groups = groupsOf(members);
  if (groups.length === 1 && members.every(({ role }) => role === 'broker')) return t`group ${groups[0]}`;
  return [...Map.groupBy(members, ({ role }) => role)]
    .map(([role, ofRole]) => (ofRole.length === 1 ? ofRole[0]!.name : `${ofRole.length} ${pluralRoleNames[role]}`))
    .join(', ');
}

/** A server has topics, or their empty table, from its first start on. */
function addsServer({ effects, members: [first], states }: ScriptStep): boolean {
  return effects.process === 'starts' && first!.joins && !states.before(first!).hasTopics;
}

function changeText(steps: readonly ScriptStep[], { from, to }: OverviewInput): string {
  const effects = steps.map((step) => step.effects);
  const keys = new Set(effects.flatMap(changedKeys));
  const stops = effects.some(({ process }) => process === 'stops');
  const starts = effects.some(({ process }) => process === 'starts');
  const changes = [
    steps.some(addsServer) && t`added`,
    effects.some(({ release }) => release === 'to') && to,
    steps.some((step) => brokersEnteringControllerMode(step).length > 0) && t`controller mode`,
    effects.some(({ setKeys }) => isSettingTrue(setKeys?.enableControllerInNamesrv)) && t`embedded controller`,
    effects.some(({ release }) => release === 'from') && t`back to ${from}`,
    effects.some(({ store }) => store === 'empties' || store === 'converts') && t`new store`,
  ].filter((text) => text !== false);
  if (changes.length > 0) return changes.join(', ');
  if (keys.size > 0) return translatedCount(keys.size, 'setting');
  if (effects.some(({ retires }) => retires)) return t`retired`;
  if (stops) return starts ? t`restarted` : t`stopped`;
  return distinctByJson(steps.map(({ action }) => actionText(action))).join(', ');
}

function stopText(steps: readonly ScriptStep[], { outages, rehearsed }: OverviewInput): string {
  const first = steps[0]!.number;
  const last = steps.at(-1)!.number;
  if (rehearsed !== null && rehearsed.steps.length < first) return t`not reached`;
  const planned = outages.filter(({ stops, resumes }) => stops <= last && first <= (resumes ?? stops));
  const measured = (rehearsed?.outages ?? []).filter(
    ({ isRollback, steps: [begins] }) => !isRollback && first <= begins! && begins! <= last,
  );
  const [longest] = planned.toSorted((a, b) => b.seconds[1] - a.seconds[1]);
  const byHand = longest?.resumes === null ? t`for good` : longest && t`${durationRangeText(longest.seconds)} by hand`;
  const times = [...(measured.length === 0 ? [] : [durationsText(measured)]), ...(byHand ? [byHand] : [])];
  if (planned.some(({ isUnconfirmed }) => isUnconfirmed)) return `${times.join(t`; `)} (SLAVE_NOT_AVAILABLE)`;
  return times.join(t`; `) || (steps.some(({ pauses = [] }) => pauses.length > 0) ? t`may pause` : t`no`);
}

function rollbackCells({ script, from, outages, rehearsed }: OverviewInput): [change: string, stop: string] {
  const end = script.find(({ noReturn }) => noReturn !== null);
  if (end !== undefined) return [t`only before step ${end.number}`, ''];
  if (script.every(({ rollback }) => rollback === null)) return [t`none in this plan`, ''];
  const change = t`${from}, original files`;
  const planned = outages.length > 0 ? t`for a time not measured` : t`no`;
  if (rehearsed === null) return [change, planned];
  if (rehearsed.wayBack?.failure !== null) return [rehearsed.wayBack ? t`failed` : t`not rehearsed`, ''];
  const measured = (rehearsed.outages ?? []).filter(({ isRollback }) => isRollback);
  return [change, measured.length > 0 ? durationsText(measured) : planned];
}

function durationsText(measured: readonly MeasuredOutage[]): string {
  const all = measured.map(({ ms }) => ms);
  const text =
    all.length > 2 ? t`up to ${secondsText(Math.max(...all))}` : all.map((ms) => secondsText(ms)).join(t` and `);
  return measured.every(({ isAnnounced }) => isAnnounced) ? t`${text} here` : t`${text}, NOT ANNOUNCED`;
}
