import {
  distinct,
  type FileEdit,
  manualWork,
  type InstructionPart,
} from '../../../lab/upgrade/instructions/instruction.ts';
import type { FileLocation, Workload } from '../../../model/deployment/platforms/workload.ts';
import { hasAccessControl, type PlatformContext } from './platform.ts';
import type { DeployedServer } from '../site/server.ts';
import type { Target } from '../../../lab/targets/target.ts';
import { maskSecrets } from '../../../base/secrets.ts';
import { editBetween, editPartsFor, escapeRegExp } from './file-edits.ts';

/** Returns the image with the target release in its tag; null if the tag contains no release number. */
function imageOf(image: string, { rocketmq }: Target): string | null {
  const release = /(?<=:[^/]*)\d+\.\d+\.\d+/;
  return rocketmq === null || !release.test(image) ? null : image.replace(release, rocketmq).replace(/@.*$/, '');
}

/**
 * Returns the image for a container that the runbook adds: the user's image for the new release or, if that is unknown,
 * `apache/rocketmq`.
 */
export function runnableImage(image: string, to: Target): string {
  return imageOf(image, to) ?? `apache/rocketmq:${to.rocketmq ?? 'latest'}`;
}

export const imageIn = ({ pods, docker }: Workload) => pods?.image ?? docker?.image ?? '';

export interface ContainerRelease {
  /** Null if the tag of the old image names no release. */
  readonly image: string | null;
  /** Null if some changes cannot be expressed as line edits. */
  readonly edits: readonly FileEdit[] | null;
  readonly questions: readonly string[];
  switchTo(release: 'old' | 'new'): InstructionPart[];
  /** Servers of other services or workloads whose image is set on the same line. */
  readonly sharing: readonly DeployedServer[];
}

export function containerRelease(server: DeployedServer, { to, servers }: PlatformContext): ContainerRelease {
  const { workload } = server.container!;
  const [old, place] = [imageIn(workload), workload.imageAt ?? workload];
  const image = imageOf(old, to);
  const moves = movedPaths(server, to);
  const edits = image === null ? null : lineEdits(server, [{ ...place, from: old, to: image }, ...moves]);
  const wanted = `an image of ${to.rocketmq ?? 'the new release'}`;
  const byHand = (release: 'old' | 'new') => {
    const own = release === 'new' ? (image ?? wanted) : old || 'the old one';
    const paths = distinct(
      moves.map(({ from, to: moved }) => {
        if (image === null) return from;
        return release === 'new' ? `${from} with ${moved}` : `${moved} with ${from}`;
      }),
    ).join(', ');
    // The new paths can be given only if the new image is known.
    const ofPaths =
      image !== null
        ? ` In its command, mounts and variables, replace ${paths}.`
        : release === 'new'
          ? ` Its command, mounts or variables name ${paths}: if you adapt such a path to the new image, do so in all of them.`
          : ` Restore ${paths} wherever you changed it.`;
    const text = `In ${place.path}, set the image of ${workload.pods?.owner ?? workload.name} to ${own}.`;
    return [manualWork(`use ${release} release`, maskSecrets(paths === '' ? text : text + ofPaths))];
  };
  const isAt = (other: Workload | undefined) =>
    other?.imageAt?.path === place.path && other.imageAt.line === place.line;
  const ownerOf = (one: Workload) => one.pods?.owner ?? one.line;
  return {
    image,
    edits,
    questions: [
      ...(image === null
        ? [
            `Which image replaces ${old || 'the one that you build'} in ${place.path}? The steps need ${wanted}, whose user can write to the stores. apache/rocketmq runs as user 3000.`,
          ]
        : []),
      ...(hasAccessControl(server)
        ? [
            "Are plain_acl.yml, acl/ and tools.yml mounted into the containers? If not, the new image uses Apache's published sample accounts instead. The container that runs mqadmin needs your tools.yml, too.",
          ]
        : []),
    ],
    switchTo: (release) => (edits === null ? byHand(release) : editPartsFor(release, edits)),
    sharing: servers.filter(
      ({ container }) => isAt(container?.workload) && ownerOf(container!.workload) !== ownerOf(workload),
    ),
  };
}

interface Replacement extends FileLocation {
  readonly from: string;
  readonly to: string;
}

/** Returns the paths to change with the image, which has RocketMQ in a folder named after the release. */
function movedPaths({ container, file }: DeployedServer, { rocketmq }: Target): Replacement[] {
  if (rocketmq === null) return [];
  const { path: own, mounts, command: started, environment } = container!.workload;
  const stores = file.facts.pairs.filter(({ key }) => /storePath/i.test(key)).map(({ value }) => value.trim());
  // Do not move the mount of a store: the configuration refers to its path.
  const moved = mounts.filter(({ target }) => !stores.some((store) => `${store}/`.startsWith(`${target}/`)));
  const texts = [
    ...environment.map(({ path: where = own, line, value }) => ({ path: where, line, text: value })),
    ...(started?.words ?? []).map((text) => ({ path: started!.path, line: started!.line, text })),
    ...moved.map(({ path: where, line, target }) => ({ path: where, line, text: target })),
  ];
  const replacements = texts.flatMap(({ text, ...place }) =>
    (text.match(/[^\s'"=:;,@]*rocketmq-\d+\.\d+\.\d+[^\s'"=:;,?]*/g) ?? []).map((from) =>
      Object.assign({ from, to: from.replaceAll(/(?<=rocketmq-)\d+\.\d+\.\d+/g, rocketmq) }, place),
    ),
  );
  return distinct(replacements.filter(({ from, to }) => from !== to));
}

/**
 * Converts replacements to line edits; the first replacement must be the image. Returns null if a text does not appear
 * literally in its file because a variable supplies it.
 */
function lineEdits({ sources }: DeployedServer, replacements: readonly Replacement[]): FileEdit[] | null {
  const edited = new Map<string, string[]>();
  for (const [i, { path: file, line, from, to }] of replacements.entries()) {
    const original = sources.get(file)?.split('\n') ?? [];
    const lines = edited.get(file) ?? [...original];
    edited.set(file, lines);
    // Do not match the source of a mount, before the colon: it is a host path and does not change.
    const pattern = new RegExp(
      `${escapeRegExp(from)}(?=$|[\\s'",;&|?\\]}]|:(?:r[ow]|[zZ])\\b${i === 0 ? '' : '|:(?![/$])'})`,
      'g',
    );
    const at = valueLines(original, line - 1).find((n) => original[n]!.search(pattern) !== -1);
    // An image given by variables is replaced with a literal, so that only this service changes.
    const variable = /(?<=\bimage:\s*["']?)[^\s"']*\$[^\s"']*/;
    if (at !== undefined) lines[at] = lines[at]!.replaceAll(pattern, () => to);
    else if (i === 0 && variable.test(lines[line - 1] ?? ''))
      lines[line - 1] = lines[line - 1]!.replace(variable, () => to);
    else return null;
  }
  return [...edited].flatMap(([file, lines]) => editBetween(file, sources.get(file)!, lines.join('\n')));
}

/** Indexes of the lines that a value can span: continuation lines, further items of its list, and the `value` of a `name`. */
function valueLines(lines: readonly string[], first: number): number[] {
  const depth = (i: number) => lines[i]!.search(/\S/);
  const continues = (i: number) =>
    depth(i) > depth(first) ||
    lines[i - 1]!.endsWith('\\') ||
    (depth(i) === depth(first) && /^\s*- |^\s*(args|value):/.test(lines[i]!));
  let end = first + 1;
  while (end < lines.length && continues(end)) end++;
  return first < lines.length ? Array.from({ length: end - first }, (_, i) => first + i) : [];
}
