import path from 'node:path';
import { keysOfRole } from '../../conf-file.ts';
import type { Role } from '../../role.ts';
import type { ConfigMaps, PodTemplate } from './kubernetes-pods.ts';
import { type MountedEntry, mountedEntries } from './kubernetes-volumes.ts';
import { hasUnresolvedSettings, parseSettingsFromLines, writtenFiles } from '../shell/shell-files.ts';
import { parseContainerCommand, expandNestedCommands } from '../shell/commands.ts';
import { readShell } from '../shell/shell-text.ts';
import type { YamlTree } from '../yaml-tree.ts';
import type { LocatedSetting, Script, Workload } from '../workload.ts';

/** A configuration that a script in the pod generates, usually from a ConfigMap entry. */
export interface GeneratedConf {
  /** The ConfigMap entry that the script starts from; null if there is none. */
  readonly template: MountedEntry | null;
  /** The settings that the script writes itself. */
  readonly added: readonly LocatedSetting[];
  readonly line: number;
  readonly isPartial: boolean;
}

export const allPodContainers = ({ spec }: PodTemplate) =>
  ['initContainers', 'containers'].flatMap((kind) => spec.at(kind).items);

export const containerCommandWords = (container: YamlTree) => [
  ...container.at('command').items,
  ...container.at('args').items,
];

export function podCommandWords(pods: PodTemplate): string[] {
  return allPodContainers(pods).flatMap((container) => containerCommandWords(container).map(({ text }) => text ?? ''));
}

/** The commands of a pod's containers, and of the mounted scripts that they name. */
export function podScripts(pods: PodTemplate, workload: Workload, maps: ConfigMaps): Script[] {
  return allPodContainers(pods).flatMap((container) => {
    const words = containerCommandWords(container);
    const texts = words.map(({ text }) => text ?? '');
    const named = words.length === 0 ? [] : mountedScripts(container, pods, maps, texts);
    const script = {
      path: pods.resource.path,
      commands: parseContainerCommand(texts, words[0]?.line ?? container.line),
      workload,
    };
    const mounted = named.map(({ map, entry }) => ({
      path: map.path,
      commands: expandNestedCommands(readShell(entry.text ?? '', entry.textLine)),
      workload,
    }));
    return [script].concat(mounted);
  });
}

const scriptsAmong = new WeakMap<readonly MountedEntry[], readonly MountedEntry[]>();

function mountedScripts(container: YamlTree, pods: PodTemplate, maps: ConfigMaps, words: readonly string[]) {
  const texts = mountedEntries(container, pods, maps);
  const isScript = ({ name, entry }: MountedEntry) => name.endsWith('.sh') || entry.text?.startsWith('#!') === true;
  if (!scriptsAmong.has(texts)) scriptsAmong.set(texts, texts.filter(isScript));
  return scriptsAmong
    .get(texts)!
    .filter(({ target }) => words.some((word) => word.includes(path.posix.basename(target))));
}

/** How the pod generates the file that `-c` names; null if unknown. */
export function generatedConfOf(
  pods: PodTemplate,
  conf: string,
  templates: readonly MountedEntry[],
): GeneratedConf | null {
  const { resource } = pods;
  const scripts = allPodContainers(pods).flatMap(containerCommandWords);
  const name = path.posix.basename(conf);
  const written = scripts
    .filter(({ text }) => text?.includes(name))
    .flatMap((script) => writtenFiles(readShell(script.text!, script.textLine)))
    .findLast((file) => path.posix.basename(file.path) === name);
  const added = written === undefined ? [] : parseSettingsFromLines(written.lines);
  if (written?.isAddition === false)
    return { template: null, added, line: written.line, isPartial: hasUnresolvedSettings(written.lines) };
  const template = templates.length === 1 ? templates[0]! : null;
  return template === null && written === undefined
    ? null
    : { template, added, line: written?.line ?? resource.line, isPartial: true };
}

/**
 * Returns the settings of `role` that are written by the mounted scripts that a command mentions. All are marked
 * unresolved, because the scripts' conditions are not evaluated.
 */
export function settingsAddedByScripts(
  words: readonly string[],
  mounted: readonly MountedEntry[],
  role: Role,
  pod: string | null,
): LocatedSetting[] {
  return mounted
    .filter(({ target }) => words.some((word) => word.includes(target)))
    .flatMap(({ map, entry }) =>
      writtenFiles(readShell(entry.text ?? '', entry.textLine))
        .flatMap(({ lines }) => parseSettingsFromLines(lines))
        .filter(({ key }) => Object.hasOwn(keysOfRole[role], key))
        .map(({ key, value, line }) => ({
          key,
          value: pod === null ? value : substitutePodName(value, pod),
          line,
          path: map.path,
          isUnresolved: true,
        })),
    );
}

/**
 * Replaces `$HOSTNAME` with the pod's name, and `${HOSTNAME##*-}` with the pod's ordinal. Scripts use these to name a
 * server after its pod.
 */
export function substitutePodName(value: string, pod: string): string {
  return value.replaceAll('${HOSTNAME##*-}', pod.split('-').at(-1)!).replaceAll(/\$(HOSTNAME\b|\{HOSTNAME\})/g, pod);
}
