// Finds the settings of a plan that would damage the data in a store.
import {
  type StoreHazard,
  type UnsafeStoreChange,
  unsafeStoreChanges,
} from '../../../../reference-impl/config/keys/store-changes.ts';
import { t } from '../../../base/text/language.ts';
import type { Target } from '../../../lab/targets/target.ts';
import { ConfFile } from '../../../model/deployment/conf-file.ts';
import { type ConfLines, confLinesAtLastStart, type PlannedFiles } from './new-files.ts';
import { stepsOnMember } from './steps-on.ts';

export const hazardTexts = (): Readonly<Record<StoreHazard, string>> => ({
  'log truncated': t`Recovery would erase the commit log from the first message that lacks the expected property.`,
  'log unreadable': t`The broker could not load the commit log.`,
  'files unreadable': t`The broker would reject or misread the existing queue, index or timer files.`,
  'data hidden': t`The broker could miss existing queues, keys, topics or consumer offsets.`,
  'pending messages': t`Pending messages could be delivered wrongly, or never.`,
});

/**
 * Returns the changes from a file's current settings to `lines` that would damage its store. Both versions are
 * interpreted with the same release, because the doctor already reports what a change of release alters.
 */
export function unsafeChangesOf({ facts }: ConfFile, lines: ConfLines, { rocketmq }: Target): UnsafeStoreChange[] {
  const valuesOf = (pairs: ConfLines) => {
    const file = new ConfFile({ ...facts, pairs, version: rocketmq ?? facts.version });
    return (key: string) => (file.keys.has(key) ? file.text(key) : '');
  };
  return unsafeStoreChanges(valuesOf(facts.pairs), valuesOf(lines));
}

/**
 * The hazards that apply to a new replica. It copies only the commit log, including pending messages, and builds all
 * other files itself.
 */
const ofCopiedLog: ReadonlySet<StoreHazard> = new Set(['log truncated', 'log unreadable', 'pending messages']);

export function storeChangeDangers({
  members,
  script,
  serverOf,
  to,
}: PlannedFiles & { readonly to: Target }): string[] {
  const brokers = members.filter((member) => member.role === 'broker' && serverOf(member) !== null);
  const found = brokers.flatMap((member) => {
    const changes = stepsOnMember(script, member).map(({ effects }) => effects.store);
    if (changes.includes('empties') && !changes.includes('copies') && !changes.includes('seeds')) return [];
    const lines = confLinesAtLastStart(script, member, serverOf(member)!.file);
    const writers = member.joins ? brokers.filter(({ group, joins }) => group === member.group && !joins) : [member];
    return writers
      .flatMap((writer) => unsafeChangesOf(serverOf(writer)!.file, lines, to))
      .filter(({ hazard }) => !member.joins || ofCopiedLog.has(hazard))
      .map((change) => ({ change, name: member.labels.name }));
  });
  return Array.from(Map.groupBy(found, ({ change }) => JSON.stringify(change)).values(), (same) => {
    const { key, from, to: value, hazard } = same[0]!.change;
    const names = [...new Set(same.map(({ name }) => name))].join(', ');
    return t`Do not begin yet: ${names} would start with ${key}=${value} on data that was written with ${from}. ${hazardTexts()[hazard]} Keep the old value, and rehearse again.`;
  });
}
