import path from 'node:path';
import { keysOfRole } from '../../conf-file.ts';
import type { Role } from '../../role.ts';
import type { PodTemplate } from './kubernetes-pods.ts';
import type { MountedText } from './kubernetes-volumes.ts';
import { hasUnresolvedSettings, settingsIn, writtenFiles } from '../shell/shell-files.ts';
import { readShell } from '../shell/shell-text.ts';
import type { PlacedLine } from '../workload.ts';

/** A configuration that a script in the pod generates, usually from a ConfigMap entry. */
export interface GeneratedConf {
  /** The ConfigMap entry that the script starts from; null if there is none. */
  readonly template: MountedText | null;
  /** The settings that the script writes itself. */
  readonly added: readonly PlacedLine[];
  readonly line: number;
  readonly isPartial: boolean;
}

/** How the pod generates the file that `-c` names; null if unknown. */
export function generatedConfOf(
  pods: PodTemplate,
  conf: string,
  templates: readonly MountedText[],
): GeneratedConf | null {
  const { resource, spec } = pods;
  const scripts = ['initContainers', 'containers'].flatMap((kind) =>
    spec.at(kind).items.flatMap((container) => container.at('command').items.concat(container.at('args').items)),
  );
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

/** The settings of `role` that the mounted scripts in a command write. All are unresolved, because conditions are not evaluated. */
export function addedByScripts(
  words: readonly string[],
  mounted: readonly MountedText[],
  role: Role,
  pod: string | null,
): PlacedLine[] {
  // Scripts name a server after its pod, or after the ordinal of that pod.
  const forPod = (value: string) =>
    pod === null
      ? value
      : value.replaceAll('${HOSTNAME##*-}', pod.split('-').at(-1)!).replaceAll(/\$(HOSTNAME\b|\{HOSTNAME\})/g, pod);
  return mounted
    .filter(({ target }) => words.some((word) => word.includes(target)))
    .flatMap(({ map, entry }) =>
      writtenFiles(readShell(entry.text ?? '', entry.textLine))
        .flatMap(({ lines }) => settingsIn(lines))
        .filter(({ key }) => Object.hasOwn(keysOfRole[role], key))
        .map(({ key, value, line }) => ({ key, value: forPod(value), line, path: map.path, isUnresolved: true })),
    );
}
