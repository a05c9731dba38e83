import { gte, lt } from 'semver';
import escapeRegExp from 'escape-string-regexp';
import { t } from '../../../base/text/language.ts';
import type { AcceptableRisk } from '../guarantees/acceptance.ts';
import {
  distinctByJson,
  type FileEdit,
  manualWorkPart,
  type InstructionPart,
} from '../../../lab/upgrade/instructions/instruction.ts';
import type { FileLocation, Workload } from '../../../model/deployment/platforms/workload.ts';
import { hasAccessControl, type PlatformContext } from './platform.ts';
import { sourceLines } from './source-texts.ts';
import type { DeployedServer } from '../site/server.ts';
import type { Target } from '../../../lab/targets/target.ts';
import { maskSecrets } from '../../../base/secrets.ts';
import { isApacheImage, isApacheImageOrMirror, releaseOfImage } from '../../../model/deployment/platforms/image.ts';
import { workloadImage, newImageOf } from './images.ts';
import { describeNewBuild } from './build-text.ts';
import { editPartsFor, reversedEdits } from './file-edits.ts';
import { dataPathsOf } from '../../../model/deployment/data-paths.ts';

export interface ContainerReleaseSwitch {
  /** The image that the container runs after the upgrade; null if it is unknown. */
  readonly image: string | null;
  /**
   * The file edits that switch the container to the new release; null if some changes cannot be expressed as line
   * edits.
   */
  readonly edits: readonly FileEdit[] | null;
  readonly questions: readonly AcceptableRisk[];
  switchTo(release: 'old' | 'new'): InstructionPart[];
  /** Servers of other services or workloads whose image is set on the same line. */
  readonly sharing: readonly DeployedServer[];
}

export function planContainerReleaseSwitch(server: DeployedServer, context: PlatformContext): ContainerReleaseSwitch {
  if (server.earlier === undefined) return switchToOtherImage(server, context);
  const newImage = workloadImage(server.earlier.container!.workload);
  const back = switchToOtherImage({ ...server, newImage }, { ...context, to: context.from });
  return {
    image: workloadImage(server.container!.workload),
    edits: back.edits && reversedEdits(back.edits),
    questions: [],
    switchTo: (release) => back.switchTo(release === 'old' ? 'new' : 'old'),
    sharing: back.sharing,
  };
}

function switchToOtherImage(server: DeployedServer, { from, to, servers }: PlatformContext): ContainerReleaseSwitch {
  const { workload } = server.container!;
  const old = workloadImage(workload);
  const place = workload.imageAt ?? workload;
  const image = newImageOf(server, to);
  const moves = movedPaths(server, to);
  // The new paths are known only if both images have the folder layout of Apache's image.
  const arePathsKnown = image !== null && (moves.length === 0 || [old, image].every(isApacheImageOrMirror));
  const edits = !arePathsKnown ? null : lineEdits(server, [{ ...place, from: old, to: image }, ...moves]);
  const wanted = t`an image of ${describeNewBuild(to)}`;
  const byHand = (release: 'old' | 'new') => {
    const nextImage = release === 'new' ? (image ?? wanted) : old || t`the old one`;
    const paths = distinctByJson(
      moves.map(({ from: path, to: moved }) => {
        if (!arePathsKnown) return path;
        return release === 'new' ? t`${path} with ${moved}` : t`${moved} with ${path}`;
      }),
    ).join(', ');
    const ofPaths = arePathsKnown
      ? t` In its command, mounts and variables, replace ${paths}.`
      : release === 'new'
        ? t` Its command, mounts or variables name ${paths}: if you adapt such a path to the new image, do so in all of them.`
        : t` Restore ${paths} wherever you changed it.`;
    const text = t`In ${place.path}, set the image of ${workload.pods?.owner ?? workload.name} to ${nextImage}.`;
    return [manualWorkPart(`use ${release} release`, maskSecrets(paths === '' ? text : text + ofPaths))];
  };
  const isAt = (other: Workload | undefined) =>
    other?.imageAt?.path === place.path && other.imageAt.line === place.line;
  const ownerOf = (workload: Workload) => workload.pods?.owner ?? workload.line;
  return {
    image,
    edits,
    questions: [
      ...(image !== null && isApacheImage(image) && !isApacheImageOrMirror(old)
        ? [
            {
              name: 'image-user',
              text: t`Can the user of ${image} write to the stores? It replaces ${old || t`the image that you build`}, and runs as user 3000 with the home folder /home/rocketmq. Check the owner of each store with ls -ldn in its container. If it is another user, change the owner while the server is stopped, or run the container as that user.`,
            },
          ]
        : []),
      ...(server.role === 'broker' ? heapQuestions(workload, image, from) : []),
      ...(hasAccessControl(server)
        ? [
            {
              name: 'image-accounts',
              text: t`Are plain_acl.yml, acl/ and tools.yml mounted into the containers? If not, the new image uses Apache's published sample accounts instead. The container that runs mqadmin needs your tools.yml, too.`,
            },
          ]
        : []),
    ],
    switchTo: (release) => (edits === null ? byHand(release) : editPartsFor(release, edits)),
    sharing: servers.filter(
      ({ container }) => isAt(container?.workload) && ownerOf(container!.workload) !== ownerOf(workload),
    ),
  };
}

/** The first release after September 2024, when rocketmq-docker (commit efda76d) gave its images a fixed heap size. */
const fixedHeapSince = '5.3.1';

function heapQuestions({ environment }: Workload, image: string | null, from: Target): AcceptableRisk[] {
  const release = image !== null && isApacheImageOrMirror(image) ? releaseOfImage(image) : null;
  const isCrossed = release !== null && gte(release, fixedHeapSince) && lt(from.rocketmq ?? release, fixedHeapSince);
  const isSet = environment.some(({ key, value }) => /^(HEAP_OPTS|JAVA_OPT_EXT)$/.test(key) && value.includes('-Xmx'));
  return isCrossed && !isSet
    ? [
        {
          name: 'image-heap',
          text: t`Are 2 GiB of heap and 1 GiB of direct memory enough for a broker? Apache's images have these limits since September 2024; older ones took a quarter of the RAM, up to 8 GiB. To keep your sizes, set HEAP_OPTS in the brokers' containers together with the image, for example to -Xms8g -Xmx8g -XX:MaxDirectMemorySize=8g.`,
        },
      ]
    : [];
}

interface Replacement extends FileLocation {
  readonly from: string;
  readonly to: string;
}

/**
 * Returns the paths that must change together with the image, because the image has RocketMQ in a folder named after
 * the release.
 */
function movedPaths({ container, file }: DeployedServer, { rocketmq }: Target): Replacement[] {
  if (rocketmq === null) return [];
  const { path: manifestPath, mounts, command: started, environment, workingFolder } = container!.workload;
  const stores = dataPathsOf(file);
  // Do not move the mount of a store: the configuration refers to its path.
  const moved = mounts.filter(({ target }) => !stores.some((store) => `${store}/`.startsWith(`${target}/`)));
  const texts = [
    ...environment.map(({ path: where = manifestPath, line, value }) => ({ path: where, line, text: value })),
    ...(started?.words ?? []).map((text) => ({ path: started!.path, line: started!.line, text })),
    ...(workingFolder === undefined
      ? []
      : [{ path: workingFolder.path, line: workingFolder.line, text: workingFolder.folder }]),
    ...moved.map(({ path: where, line, target }) => ({ path: where, line, text: target })),
  ];
  const replacements = texts.flatMap(({ text, ...place }) =>
    (text.match(/[^\s'"=:;,@]*rocketmq-\d+\.\d+\.\d+[^\s'"=:;,?]*/g) ?? []).map((from) =>
      Object.assign({ from, to: from.replaceAll(/(?<=rocketmq-)\d+\.\d+\.\d+/g, rocketmq) }, place),
    ),
  );
  return distinctByJson(replacements.filter(({ from, to }) => from !== to));
}

const anyVariable = String.raw`\$\{\w+(?::?[-?][^}]*)?\}|\$\w+`;

/**
 * Converts replacements to line edits; the first replacement must be the image. Returns null if a text does not appear
 * in its file. A release that a variable supplies is replaced with a literal, so that only this service changes.
 */
function lineEdits({ sources }: DeployedServer, replacements: readonly Replacement[]): FileEdit[] | null {
  const edited = new Map<string, Map<number, string>>();
  for (const [i, { path: file, line, from, to }] of replacements.entries()) {
    const original = sourceLines(sources, file);
    const changed = edited.get(file) ?? new Map<number, string>();
    edited.set(file, changed);
    const textAt = (index: number) => changed.get(index) ?? original[index] ?? '';
    // Do not match the source of a mount, before the colon: it is a host path and does not change.
    const pattern = new RegExp(
      `${escapeRegExp(from).replaceAll(/\d+\\\.\d+\\\.\d+/g, (release) => `(?:${release}|${anyVariable})`)}(?=$|[\\s'",;&|?\\]}]|:(?:r[ow]|[zZ])\\b${i === 0 ? '' : '|:(?![/$])'})`,
      'g',
    );
    const at = valueLines(original, line - 1).find((n) => original[n]!.search(pattern) !== -1);
    const variable = /(?<=\bimage:\s*["']?)[^\s"']*\$[^\s"']*/;
    if (at !== undefined)
      changed.set(
        at,
        textAt(at).replaceAll(pattern, () => to),
      );
    else if (i === 0 && variable.test(textAt(line - 1)))
      changed.set(
        line - 1,
        textAt(line - 1).replace(variable, () => to),
      );
    else return null;
  }
  return [...edited].flatMap(([file, changed]): FileEdit[] => {
    const lines = [...changed]
      .map(([index, after]) => ({ line: index + 1, before: sourceLines(sources, file)[index]!, after }))
      .filter(({ before, after }) => before !== after)
      .sort((a, b) => a.line - b.line);
    return lines.length === 0 ? [] : [{ kind: 'edit', file, lines }];
  });
}

/**
 * Indexes of the lines that a value can span: continuation lines, further items of its list, and the `value` of a
 * `name`.
 */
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
