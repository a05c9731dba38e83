import { t } from '../../../../base/text/language.ts';
import { fileChangesOf } from '../../plan/new-conf/file-changes.ts';
import { isUpgraded } from '../../plan/steps-on.ts';
import { sourceLines } from '../../platforms/source-texts.ts';
import type { DeployedServer } from '../../site/server.ts';
import type { UserFiles } from '../planned-deployments.ts';

const namedMax = 8;

/** Asks about each line that names the old release after the last step, such as a health check with its folder. */
export function oldReleaseDecisions(files: UserFiles): string[] {
  const { members, script, serverOf, from, to } = files;
  const serversOf = (wanted: boolean) =>
    members.flatMap((member) => (isUpgraded(script, member) === wanted ? (serverOf(member) ?? []) : []));
  const upgraded = serversOf(true);
  if (upgraded.length === 0 || from.rocketmq === null || from.rocketmq === to.rocketmq) return [];
  const release = new RegExp(`(?<![\\d.])${from.rocketmq.replaceAll('.', '\\.')}(?!\\.?\\d)`);
  const namesRelease = (text: string) => release.test(text.replace(/(^|\s)#.*/, ''));
  const changes = new Map(fileChangesOf(files).map((one) => [one.file, one]));
  // The files of servers that stay on the old release are meant to name it.
  const startFiles = (servers: readonly DeployedServer[]) =>
    new Set(servers.map(({ container, file }) => (container?.workload ?? file.facts.start)?.path));
  const staying = startFiles(serversOf(false)).difference(startFiles(upgraded));
  const { sources } = upgraded[0]!;
  const inStartFiles = [...sources.keys()].flatMap((file) =>
    sourceLines(sources, file).flatMap((line, i) =>
      !staying.has(file) && namesRelease(changes.get(file)?.replaced.get(i + 1) ?? line) ? `${file}:${i + 1}` : [],
    ),
  );
  const inSettings = upgraded.flatMap(({ file }) =>
    file.facts.pairs.flatMap(({ value, line, path = file.path }) =>
      !sources.has(path) && namesRelease(value) && !changes.get(path)?.removed.has(line) ? `${path}:${line}` : [],
    ),
  );
  const places = [...new Set([...inStartFiles, ...inSettings])];
  if (places.length === 0) return [];
  const listed =
    places.slice(0, namedMax).join(', ') + (places.length > namedMax ? t` and ${places.length - namedMax} more` : '');
  return [
    t`These lines name ${from.rocketmq}, and no command of the runbook changes them: ${listed}. Change each together with its server, or make sure that it still works afterwards.`,
  ];
}
