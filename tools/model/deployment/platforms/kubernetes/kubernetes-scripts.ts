import path from 'node:path';
import { keysOfRole } from '../../conf-file.ts';
import type { Role } from '../../role.ts';
import type { ConfigMaps, PodTemplate } from './kubernetes-pods.ts';
import { type MountedText, mountedTexts } from './kubernetes-volumes.ts';
import { hasUnresolvedSettings, settingsIn, writtenFiles } from '../shell/shell-files.ts';
import { commandsOfWords, flattened } from '../shell/commands.ts';
import { readShell } from '../shell/shell-text.ts';
import type { YamlTree } from '../yaml-tree.ts';
import type { PlacedLine, Script, Workload } from '../workload.ts';

/** A configuration that a script in the pod generates, usually from a ConfigMap entry. */
export interface GeneratedConf {
  /** The ConfigMap entry that the script starts from; null if there is none. */
  readonly template: MountedText | null;
  /** The settings that the script writes itself. */
  readonly added: readonly PlacedLine[];
  readonly line: number;
  readonly isPartial: boolean;
}

export const containersOf = ({ spec }: PodTemplate) =>
  ['initContainers', 'containers'].flatMap((kind) => spec.at(kind).items);

export const wordsOf = (container: YamlTree) => [...container.at('command').items, ...container.at('args').items];

export function commandWordsOf(pods: PodTemplate): string[] {
  return containersOf(pods).flatMap((container) => wordsOf(container).map(({ text }) => text ?? ''));
}

/** The commands of a pod's containers, and of the mounted scripts that they name. */
export function scriptsOf(pods: PodTemplate, workload: Workload, maps: ConfigMaps): Script[] {
  return containersOf(pods).flatMap((container) => {
    const words = wordsOf(container);
    const texts = words.map(({ text }) => text ?? '');
    const named = words.length === 0 ? [] : mountedScripts(container, pods, maps, texts);
    const script = {
      path: pods.resource.path,
      commands: commandsOfWords(texts, words[0]?.line ?? container.line),
      workload,
    };
    const mounted = named.map(({ map, entry }) => ({
      path: map.path,
      commands: flattened(readShell(entry.text ?? '', entry.textLine)),
      workload,
    }));
    return [script].concat(mounted);
  });
}

const scriptsAmong = new WeakMap<readonly MountedText[], readonly MountedText[]>();

function mountedScripts(container: YamlTree, pods: PodTemplate, maps: ConfigMaps, words: readonly string[]) {
  const texts = mountedTexts(container, pods, maps);
  const isScript = ({ name, entry }: MountedText) => name.endsWith('.sh') || entry.text?.startsWith('#!') === true;
  if (!scriptsAmong.has(texts)) scriptsAmong.set(texts, texts.filter(isScript));
  return scriptsAmong
    .get(texts)!
    .filter(({ target }) => words.some((word) => word.includes(path.posix.basename(target))));
}

/** How the pod generates the file that `-c` names; null if unknown. */
export function generatedConfOf(
  pods: PodTemplate,
  conf: string,
  templates: readonly MountedText[],
): GeneratedConf | null {
  const { resource } = pods;
  const scripts = containersOf(pods).flatMap(wordsOf);
  const name = path.posix.basename(conf);
  const written = scripts
    .filter(({ text }) => text?.includes(name))
    .flatMap((script) => writtenFiles(readShell(script.text!, script.textLine)))
    .findLast((file) => path.posix.basename(file.path) === name);
  const added = written === undefined ? [] : settingsIn(written.lines);
  if (written?.isAddition === false)
    return { template: null, added, line: written.line, isPartial: hasUnresolvedSettings(written.lines) };
  const template = templates.length === 1 ? templates[0]! : null;
  return template === null && written === undefined
    ? null
    : { template, added, line: written?.line ?? resource.line, isPartial: true };
}

/**
 * The settings of `role` that the mounted scripts in a command write. All are unresolved, because conditions are not
 * evaluated.
 */
export function addedByScripts(
  words: readonly string[],
  mounted: readonly MountedText[],
  role: Role,
  pod: string | null,
): PlacedLine[] {
  return mounted
    .filter(({ target }) => words.some((word) => word.includes(target)))
    .flatMap(({ map, entry }) =>
      writtenFiles(readShell(entry.text ?? '', entry.textLine))
        .flatMap(({ lines }) => settingsIn(lines))
        .filter(({ key }) => Object.hasOwn(keysOfRole[role], key))
        .map(({ key, value, line }) => ({
          key,
          value: pod === null ? value : withPodName(value, pod),
          line,
          path: map.path,
          isUnresolved: true,
        })),
    );
}

/** Scripts name a server after its pod, or after the ordinal of that pod. */
export function withPodName(value: string, pod: string): string {
  return value.replaceAll('${HOSTNAME##*-}', pod.split('-').at(-1)!).replaceAll(/\$(HOSTNAME\b|\{HOSTNAME\})/g, pod);
}
