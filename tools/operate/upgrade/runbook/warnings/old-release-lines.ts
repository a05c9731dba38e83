import { t } from '../../../../base/text/language.ts';
import type { SiteMember } from '../../../../lab/upgrade/site.ts';
import { persistentLocationOf } from '../../../../model/deployment/place-on-machine.ts';
import { fileChangesOf } from '../../plan/new-conf/file-changes.ts';
import { isUpgraded } from '../../plan/steps-on.ts';
import { sourceLines } from '../../platforms/source-texts.ts';
import type { DeployedServer } from '../../site/server.ts';
import type { UserFiles } from '../planned-deployments.ts';
import { mentionsDataPathKey, dataPathsOf } from '../../../../model/deployment/data-paths.ts';

const namedMax = 8;

interface Line {
  readonly place: string;
  readonly text: string;
}

/**
 * Returns open decisions about the lines that still name the old release after the last step, such as a health check
 * that uses its folder. A line that gives the location of data must not be changed, because its server would then start
 * empty.
 */
export function oldReleaseDecisions(files: UserFiles): string[] {
  const { members, script, serverOf, from, to } = files;
  const serversOf = (wanted: boolean) =>
    members.flatMap((member) => (isUpgraded(script, member) === wanted ? (serverOf(member) ?? []) : []));
  const upgraded = serversOf(true);
  if (upgraded.length === 0 || from.rocketmq === null || from.rocketmq === to.rocketmq) return [];
  const release = new RegExp(`(?<![\\d.])${from.rocketmq.replaceAll('.', '\\.')}(?!\\.?\\d)`);
  const namesRelease = (text: string) => release.test(text.replace(/(^|\s)#.*/, ''));
  const changes = new Map(fileChangesOf(files).map((change) => [change.file, change]));
  // Skip the start files of servers that stay on the old release, because those files are meant to name it.
  const startFiles = (servers: readonly DeployedServer[]) =>
    new Set(servers.map(({ container, file }) => (container?.workload ?? file.facts.start)?.path));
  const staying = startFiles(serversOf(false)).difference(startFiles(upgraded));
  const { sources } = upgraded[0]!;
  const inStartFiles = [...sources.keys()].flatMap((file) =>
    sourceLines(sources, file).flatMap((line, i): Line[] => {
      const text = changes.get(file)?.replaced.get(i + 1) ?? line;
      return !staying.has(file) && namesRelease(text) ? [{ place: `${file}:${i + 1}`, text }] : [];
    }),
  );
  const inSettings = upgraded.flatMap(({ file }) =>
    file.facts.pairs.flatMap(({ key, value, line, path = file.path }): Line[] =>
      !sources.has(path) && namesRelease(value) && !changes.get(path)?.removed.has(line)
        ? [{ place: `${path}:${line}`, text: key }]
        : [],
    ),
  );
  const dataFolders = members.flatMap((member) => dataFolderNames(member, serverOf(member))).filter(namesRelease);
  const holdsData = ({ text }: Line) =>
    mentionsDataPathKey(text) || dataFolders.some((folder) => text.includes(folder));
  const lines = [...inStartFiles, ...inSettings];
  const kept = lines.filter(holdsData);
  const others = lines.filter((line) => !holdsData(line));
  return [
    kept.length > 0 &&
      t`These lines keep data in a folder that is named after ${from.rocketmq}: ${placesText(kept)}. Do not change them, or their servers start without their data. Do not delete that folder with the old release.`,
    others.length > 0 &&
      t`These lines name ${from.rocketmq}, and no command of the runbook changes them: ${placesText(others)}. Make sure that each still works afterwards, or change it together with its server. Never change a path that leads to a store.`,
  ].filter((text) => text !== false);
}

/**
 * Returns the strings by which a start file can refer to a server's data: the data paths, and the volumes that hold
 * them.
 */
function dataFolderNames({ labels }: SiteMember, server: DeployedServer | null): string[] {
  if (server === null) return [];

  const folders = [...dataPathsOf(server.file), labels.store ?? []].flat().map((folder) => folder.trim());
  const mounts = server.container?.workload.mounts ?? [];
  const volumes = folders.flatMap((folder) => persistentLocationOf(folder, mounts)?.mount ?? []);
  // Also return every suffix of a mount's source. A relative source was made absolute when it was read, so the file's
  // line contains only the end of it.
  const endsOf = (source: string) => source.split('/').map((_, i, names) => `${names.slice(i).join('/')}:`);
  return [...folders, ...volumes.flatMap(({ source, target }) => [source, target].concat(endsOf(source)))];
}

function placesText(lines: readonly Line[]): string {
  const places = [...new Set(lines.map(({ place }) => place))];
  const more = places.length > namedMax ? t` and ${places.length - namedMax} more` : '';
  return places.slice(0, namedMax).join(', ') + more;
}
