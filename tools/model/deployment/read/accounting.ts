// Ensures that every input file is either checked, or listed with the reason why it was not. To be independent of the
// readers, this module compares the files that were found with the files that the readers' results refer to, and lists
// the rest.
import path from 'node:path';
import { mentionsBinaryDistribution, mentionsServer, mentionsServerSetting } from '../platforms/mentions.ts';
import { expandNestedCommands, isDistributionScript } from '../platforms/shell/commands.ts';
import { parseScriptCommands, isScriptName } from '../platforms/shell/script-text.ts';
import type { FileLocation, UncheckedInput, Script, Workload } from '../platforms/workload.ts';
import { isConfName } from './find-files.ts';
import type { IgnoredInput, InputFiles } from './input-files.ts';
import type { DiscoveredConf } from './named-file.ts';
import type { CombinedReaderResults } from './read-sources.ts';

export interface RemainingInputFiles {
  /** The files other than configurations from which something was read. */
  readonly sources: readonly string[];
  readonly leftOut: readonly UncheckedInput[];
  readonly ignored: readonly IgnoredInput[];
  /** The remaining files that may change a configuration. All are parsed as shell scripts, whatever their language. */
  readonly scripts: readonly Script[];
}

/**
 * File name patterns for files that never deploy a server, whatever their text mentions, each with a description of
 * that kind of file.
 */
const byExtension: readonly (readonly [RegExp, string])[] = [
  [
    /\.(md|markdown|rst|adoc|html?|pdf|docx?|png|jpe?g|gif|svg)$|^(readme|licen[cs]e|notice)(\.txt)?$/i,
    'documentation',
  ],
  [/\.(java|scala|kt|c|cc|cpp|h|cs|css|vue|proto|sql|class|jar)$/i, 'part of a program'],
  [/\.(log|out)(\.[\w-]+)*$/i, 'a log: the command explain reads those'],
];

/** Matches the suffixes of backup copies, as in `broker.conf.bak20250301` or `up.sh~`. */
const backupName =
  /\.[a-z]+(~|[._-](bak|bk|backup|copy|old|orig|origin(al)?|saved?|swp|rpm(save|new|orig)|dpkg-[a-z]+|\d+)[\d._-]*)$/i;

/**
 * Classifies the files in `found` that were neither checked nor already reported in `listed`.
 * @param found all files that were given, directly or in a folder
 */
export function classifyRemainingFiles(
  found: readonly string[],
  files: readonly DiscoveredConf[],
  sources: CombinedReaderResults,
  listed: readonly UncheckedInput[],
  input: InputFiles,
): RemainingInputFiles {
  const placesOf = (all: Iterable<string>) => new Set([...all].map((file) => input.place(file)));
  const referred = [...files.flatMap(({ pairs }) => pairs), ...placesIn(sources)].flatMap((place) => place?.path ?? []);
  const used = placesOf([...new Set(referred), ...sources.consulted]);
  const followed = placesOf(sources.scripts.map((script) => script.path));
  const known = placesOf([...listed, ...files].map((entry) => entry.path));
  const confNames = new Set(files.flatMap((file) => (file.within == null ? path.basename(file.path) : [])));

  const verdictOn = (file: string): Verdict => {
    const name = path.basename(file);
    const place = input.place(file);
    const isScript = isScriptName(name);
    if (isScript ? followed.has(place) : used.has(place)) return { as: 'source' };
    const kind = byExtension.find(([pattern]) => pattern.test(name))?.[1];
    if (kind !== undefined) return { as: 'ignored', why: `it is ${kind}` };
    if (backupName.test(name) && !sources.taken.has(place))
      return { as: 'ignored', why: 'it is a backup copy that no command reads' };
    if (isConfName(name) && sources.taken.has(place))
      return { as: 'left out', why: 'a container mounts it, but no command is known to read it' };
    const text = input.preview(file);
    if (typeof text !== 'string') return { as: text.kind === 'failed' ? 'left out' : 'ignored', why: text.why };
    if (isDistributionScript(name, text)) return { as: 'ignored', why: "it is a script of RocketMQ's distribution" };
    // A script that only names a configuration starts no server, but may change the file.
    if (!isAboutServers(name, text, isScript ? new Set() : confNames))
      return isScript ? { as: 'source', text } : { as: 'ignored', why: 'it names no RocketMQ server or configuration' };
    return {
      as: 'unresolved',
      why: 'it may start or configure a server, in a form that the doctor does not read',
      text,
    };
  };

  const rest = {
    sources: [] as string[],
    leftOut: [] as UncheckedInput[],
    ignored: [...input.ignored],
    scripts: [] as Script[],
  };
  for (const file of found) {
    if (known.has(input.place(file))) continue;
    known.add(input.place(file));
    const verdict = verdictOn(file);
    if (verdict.text !== undefined)
      rest.scripts.push({ path: file, commands: expandNestedCommands(parseScriptCommands(file, verdict.text)) });
    if (verdict.as === 'source') rest.sources.push(file);
    else if (verdict.as === 'ignored') rest.ignored.push({ path: file, why: verdict.why });
    else
      rest.leftOut.push({
        path: file,
        line: 1,
        why: verdict.why,
        ...(verdict.as === 'unresolved' && { isUnresolved: true }),
      });
  }
  return rest;
}

type Verdict = (
  | { readonly as: 'source' }
  | { readonly as: 'ignored' | 'left out' | 'unresolved'; readonly why: string }
) & {
  /** The file's text, if it may change a configuration. */
  readonly text?: string;
};

function isAboutServers(name: string, text: string, confNames: ReadonlySet<string>): boolean {
  if (mentionsServer(text)) return true;
  // Ignore JSON files: reports and store files quote settings and file names, but deploy nothing.
  if (/\.json(\.bak)?$/.test(name)) return false;
  const code = text.replaceAll(/^[^\S\n]*#.*/gm, '');
  if (!isScriptName(name) && mentionsBinaryDistribution(code)) return true;
  return mentionsServerSetting(code) || code.split(/[^\w.@-]+/).some((word) => confNames.has(word));
}

function placesIn({
  workloads,
  starts = [],
  auxiliaryFiles = [],
}: CombinedReaderResults): (Partial<FileLocation> | null | undefined)[] {
  // The containers of one network share the same list object, so the set removes the duplicates.
  const shared = new Set(workloads.map(({ docker, pods }) => docker?.clients ?? pods?.idleServices ?? []));
  return [
    ...auxiliaryFiles,
    ...starts.flatMap((start) => [start, start.shutdown]),
    ...workloads.flatMap(placesOfWorkload),
    ...[...shared].flat(),
  ];
}

function placesOfWorkload(workload: Workload): (Partial<FileLocation> | null | undefined)[] {
  const { imageAt, command, ports, mounts, environment, docker, pods } = workload;
  return [
    workload,
    imageAt,
    command,
    docker?.compose?.script,
    ...ports,
    ...mounts,
    ...environment,
    ...(pods?.services ?? []),
  ];
}
