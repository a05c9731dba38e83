import { maskedSettingValue } from '../../../base/secrets.ts';
import { t, translated } from '../../../base/text/language.ts';
import type { KeyChange } from '../../../lab/upgrade/instructions/key-changes.ts';
import { groupsOf, type SiteMember } from '../../../lab/upgrade/site.ts';
import { groupsText } from '../guarantees/exposure.ts';
import { pluralRoleNames } from '../plan/fit.ts';
import { type ConfLines, confLinesAfterPlan, type PlannedFiles } from '../plan/new-files.ts';

/** The keys that the plan changes in the files of some servers, such as `+ slaveReadEnable=true`. */
export interface SettingsDiff {
  readonly servers: string;
  readonly changes: readonly string[];
}

/** A longer value, such as a list of addresses, is left to the steps. */
const valueLengthMax = 24;

/** Compares the configuration files before the first step and after the last. Groups with the same changes share a diff. */
export function settingsDiffsOf(files: PlannedFiles): SettingsDiff[] {
  const units = Map.groupBy(files.members, ({ role, group }) => `${role} ${group}`);
  const diffs = Array.from(units.values(), (members) => {
    const byKey = Map.groupBy(
      members.flatMap((member) => keyChangesOf(files, member)),
      ({ key }) => key,
    );
    const changes = Array.from(byKey.values(), changeText).sort((a, b) => '~+-'.indexOf(a[0]!) - '~+-'.indexOf(b[0]!));
    return { members, changes };
  }).filter(({ changes }) => changes.length > 0);
  const alike = Map.groupBy(diffs, ({ members, changes }) => JSON.stringify([members[0]!.role, changes.toSorted()]));
  return Array.from(alike.values(), (same) => ({
    servers: serversText(same.flatMap(({ members }) => members)),
    changes: same[0]!.changes,
  }));
}

function keyChangesOf({ script, serverOf }: PlannedFiles, member: SiteMember): KeyChange[] {
  const file = serverOf(member)?.file;
  if (file === undefined) return [];
  const before = valuesOf(file.facts.pairs);
  const after = valuesOf(confLinesAfterPlan(script, member, file));
  return [...new Set([...after.keys(), ...before.keys()])]
    .map((key) => ({ key, from: before.get(key) ?? null, to: after.get(key) ?? null }))
    .filter(({ from, to }) => from !== to);
}

const valuesOf = (lines: ConfLines) => new Map(lines.map(({ key, value }) => [key, value.trim()]));

/** @param changes those of one key, in several files */
function changeText(changes: readonly KeyChange[]): string {
  const { key } = changes[0]!;
  const shown = (side: 'from' | 'to') => {
    const values = new Set(changes.flatMap((change) => change[side] ?? []));
    const text = Array.from(values, (value) => maskedSettingValue(key, value)).join('/');
    return values.size === 0 ? null : text.length > valueLengthMax ? '…' : text;
  };
  const from = shown('from');
  const to = shown('to');
  if (to === null) return `- ${key}`;
  return from === null ? `+ ${key}=${to}` : `~ ${key}: ${from} -> ${to}`;
}

function serversText(members: readonly SiteMember[]): string {
  const { role } = members[0]!;
  return role === 'broker' ? t`brokers of ${groupsText(groupsOf(members), 3)}` : translated(pluralRoleNames[role]);
}
