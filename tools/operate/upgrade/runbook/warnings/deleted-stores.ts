import path from 'node:path';
import { t } from '../../../../base/text/language.ts';
import { isPathWithin, persistentLocationOf } from '../../../../model/deployment/place-on-machine.ts';
import { parseScriptCommands } from '../../../../model/deployment/platforms/shell/script-text.ts';
import type { SourceText } from '../../../../model/deployment/platforms/workload.ts';
import type { PlannedFiles } from '../../plan/new-files.ts';
import { launchOf } from '../../platforms/launch.ts';
import { dataFolders, type StoreOwner, storeOwnersIn } from './store-owners.ts';
import { dataMounts } from './lost-volumes.ts';

/** Returns warnings about stores that the user's own script or unit would delete when a step restarts the server. */
export function storeDeletionDangers(files: PlannedFiles): string[] {
  const keepers = storeOwnersIn(files);
  const lines = keepers.flatMap((keeper) =>
    startFilesOf(keeper).flatMap((file) =>
      deletingLines(file, keeper).map((line) => `${keeper.member.labels.name} (${file.path}:${line})`),
    ),
  );
  const temporary = keepers.filter(isInFolderOfUnit).map(({ member, store }) => `${member.labels.name} (${store})`);
  return [
    ...(lines.length === 0
      ? []
      : [
          t`Do not begin yet: the steps run files that can delete the data of a server: ${lines.join(', ')}. Remove those lines, and rehearse again.`,
        ]),
    ...(temporary.length === 0
      ? []
      : [
          t`Do not begin yet: systemd deletes this data when it stops the unit, because of PrivateTmp, DynamicUser or RuntimeDirectory: ${temporary.join(', ')}. Let consumers read all its messages, and configure a folder that stays.`,
        ]),
  ];
}

/**
 * Returns the scripts and units that the steps run. Compose and Kubernetes are called directly, without the user's
 * scripts.
 */
function startFilesOf({ server }: StoreOwner): readonly SourceText[] {
  if (server.container === null) return launchOf(server)?.files ?? [];
  const { path: file, docker } = server.container.workload;
  return docker === undefined || docker.compose !== undefined
    ? []
    : [{ path: file, text: server.sources.get(file) ?? '' }];
}

function deletingLines({ path: file, text }: SourceText, keeper: StoreOwner): number[] {
  if (!/\b(rm|remove|prune)\b/.test(text)) return [];
  const mounts = keeper.server.container?.workload.mounts;
  const volumes = dataMounts(keeper).flatMap(({ kind, source }) => (kind === 'volume' ? [source] : []));
  const folders = dataFolders(keeper).flatMap((folder) => {
    if (mounts === undefined) return [folder];
    const kept = persistentLocationOf(folder, mounts);
    return kept?.mount.kind === 'file' ? [kept.source] : [];
  });
  const hasData = (word: string) => {
    const named = word
      .replace(/\/\*$/, '')
      .replace(/^\$\{?HOME\}?/, '~')
      .replace(/^\$\{?PWD\}?/, '.');
    const place = /^[/~]/.test(named) ? named : path.join(path.dirname(file), named);
    return folders.some((folder) => isPathWithin(`${folder}/commitlog`, place));
  };
  const everyCommand = text.replaceAll(/^\s*Exec(StartPre|StartPost|StopPost|Stop)\b/gm, (key) =>
    key.replace(/Exec\w+/, 'ExecStart'),
  );
  return parseScriptCommands(file, everyCommand).flatMap(({ words, line }) => {
    const texts = words.map((word) => word.text);
    const call = texts.join(' ');
    const deletes = /\bvolume (rm|remove)\b/.test(call)
      ? texts.some((word) => volumes.includes(word))
      : /\bvolume prune\b|\bsystem prune\b.*--volumes/.test(call)
        ? volumes.length > 0
        : /(^|[\s/])rm (\S+ )*?(-[a-z]*r|--recursive)/i.test(call) &&
          texts.slice(1).some((word) => !word.startsWith('-') && hasData(word));
    return deletes ? [line] : [];
  });
}

function isInFolderOfUnit(keeper: StoreOwner): boolean {
  const unit = keeper.server.container === null ? (launchOf(keeper.server)?.unit?.text ?? '') : '';
  const valueOf = (key: string) =>
    [...unit.matchAll(new RegExp(String.raw`^\s*${key}\s*=(.*)`, 'gm'))].at(-1)?.[1]!.trim() ?? '';
  const isOn = (key: string) => /^(1|yes|true|on|disconnected)$/i.test(valueOf(key));
  const removed = [
    ...(isOn('PrivateTmp') || isOn('DynamicUser') ? ['/tmp', '/var/tmp'] : []),
    ...(isOn('RuntimeDirectoryPreserve') ? [] : (valueOf('RuntimeDirectory').match(/\S+/g) ?? [])).flatMap((name) => [
      `/run/${name}`,
      `/var/run/${name}`,
    ]),
  ];
  return dataFolders(keeper).some((folder) => removed.some((removedFolder) => isPathWithin(folder, removedFolder)));
}
