import { t } from '../../../base/text/language.ts';
import { confIdOf } from '../site/shared-conf.ts';
import { confLinesAtLastStart, type PlannedFiles } from './new-files.ts';
import { stepsOnMember } from './steps-on.ts';

/** Returns, for each configuration shared by several servers, the keys for which the plan needs different values. */
export function conflictingKeys({ members, script, serverOf }: PlannedFiles): Map<string, string[]> {
  const readers = members.flatMap((member) => {
    const server = serverOf(member);
    if (server === null || stepsOnMember(script, member).length === 0) return [];
    const old = server.file.facts.pairs;
    const lines = confLinesAtLastStart(script, member, server.file);
    const removed = old.filter(({ key }) => !lines.some((line) => line.key === key));
    const set = lines.filter((line) => !old.includes(line));
    const changes = [...set, ...removed.map(({ key }) => ({ key, value: null }))];
    return [{ id: confIdOf(server), changes }];
  });
  const conflicts = [...Map.groupBy(readers, ({ id }) => id)].map(([id, sharing]): [string, string[]] => {
    const byKey = Map.groupBy(
      sharing.flatMap(({ changes }) => changes),
      ({ key }) => key,
    );
    return [id, [...byKey].flatMap(([key, same]) => (same.some(({ value }) => value !== same[0]!.value) ? [key] : []))];
  });
  return new Map(conflicts.filter(([, keys]) => keys.length > 0));
}

export function sharedSettingDangers(files: PlannedFiles): string[] {
  const servers = files.members.flatMap((member) => files.serverOf(member) ?? []);
  return [...conflictingKeys(files)].map(([id, keys]) => {
    const sharing = servers.filter((server) => confIdOf(server) === id);
    return t`Do not begin yet: ${sharing.map(({ name }) => name).join(', ')} read one configuration in ${sharing[0]!.file.path}, but need different values of ${keys.join(', ')}. Give each server its own, and rehearse again.`;
  });
}
