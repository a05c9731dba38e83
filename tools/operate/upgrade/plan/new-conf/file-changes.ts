import type { FileEdit } from '../../../../lab/upgrade/instructions/instruction.ts';
import type { SiteMember } from '../../../../lab/upgrade/site.ts';
import { propertiesText } from '../../../../base/text/properties-text.ts';
import { platformOfMember } from '../../platforms/platform.ts';
import type { DeployedServer } from '../../site/server.ts';
import { confIdOf, isGeneratedFromTemplate } from '../../site/shared-conf.ts';
import { type ConfLines, confLinesAfterPlan, confLinesAtLastStart, type PlannedFiles } from '../new-files.ts';
import { conflictingKeys } from '../shared-settings.ts';
import { reversedEdits } from '../../platforms/file-edits.ts';
import { endsDowngraded, endsUpgraded, stepsOnMember } from '../steps-on.ts';

/**
 * The changes that a plan makes to one file, combined over all servers that read it. Lines are identified by their line
 * numbers.
 */
export interface FileChanges {
  readonly file: string;
  /** For a template, the server that this copy is generated for; otherwise null. */
  readonly generatedFor: DeployedServer | null;
  readonly replaced: Map<number, string>;
  /** The settings to remove, as a map from the number of each setting's first line to its key. */
  readonly removed: Map<number, string>;
  /** Settings to insert after the setting `after`, or at the end of the file if `after` is null. */
  readonly added: Map<string, { readonly after: ConfLines[number] | null; readonly settings: Map<string, string> }>;
  /** False if some change cannot be applied automatically and is left to the user. */
  isExact: boolean;
  /** The new release, if the file's servers end on it and no start file can show that to the next window. */
  release?: string;
}

export function fileChangesOf(files: PlannedFiles): FileChanges[] {
  const { members, script, serverOf } = files;
  const conflicts = conflictingKeys(files);
  const all = new Map<string, FileChanges>();
  const of = (file: string, generatedFor: DeployedServer | null = null) => {
    const id = JSON.stringify([file, generatedFor?.name]);
    if (!all.has(id))
      all.set(id, { file, generatedFor, replaced: new Map(), removed: new Map(), added: new Map(), isExact: true });
    return all.get(id)!;
  };
  const edit = (file: string, edits: readonly FileEdit[] | null = []) => {
    if (edits === null) of(file).isExact = false;
    for (const { file: edited, lines } of edits ?? [])
      for (const { line, before, after } of lines) {
        const changes = of(edited);
        // If two servers edit the same line differently, neither edit contains the other, so the result is not exact.
        changes.isExact &&= [before, after].includes(changes.replaced.get(line) ?? after);
        changes.replaced.set(line, after);
      }
  };
  for (const member of members) {
    const server = serverOf(member);
    if (server === null || stepsOnMember(script, member).length === 0) continue;
    const workload = server.container?.workload;
    const startFile = (workload ?? server.file.facts.start)?.path;
    if (startFile !== undefined && workload?.kind !== 'operator' && !member.joins) {
      edit(startFile, platformOfMember(member)!.lastingEdits);
      const { releaseEdits = [] } = platformOfMember(member)!;
      if (endsUpgraded(script, member)) edit(startFile, releaseEdits);
      if (endsDowngraded(script, member)) edit(startFile, releaseEdits && reversedEdits(releaseEdits));
    }
    // Use the final settings for a Kubernetes manifest, because the operator compares it with theirs after the whole
    // plan. For other files, use the settings that the server has at its last start.
    const linesOf =
      workload?.pods !== undefined && server.file.facts.within != null ? confLinesAfterPlan : confLinesAtLastStart;
    const { removed, added } = differences(server.file.facts.pairs, linesOf(script, member, server.file));
    if (!server.hasFile || removed.length + added.length === 0) continue;
    const { generatedBy } = server.file.facts;
    if (generatedBy !== undefined) {
      edit(generatedBy.path, null);
      continue;
    }
    const changes = of(server.file.path, isGeneratedFromTemplate(server) ? server : null);
    changes.isExact &&= !conflicts.has(confIdOf(server)) && workload?.kind !== 'operator';
    changeSettings(changes, server, removed, added);
  }
  for (const [file, release] of releasesWithoutStartFile(files)) of(file).release = release;
  return [...all.values()];
}

function releasesWithoutStartFile({ members, script, serverOf }: PlannedFiles): [file: string, release: string][] {
  const readers = Map.groupBy(members, (member) => serverOf(member)?.file.path);
  return [...readers].flatMap(([file, ofFile]) => {
    const isMarked = (member: SiteMember) =>
      hasOnlyPlainFile(serverOf(member)) &&
      stepsOnMember(script, member).length > 0 &&
      script.at(-1)!.states.after(member).isSwitched;
    const release = ofFile.every(isMarked) ? script.at(-1)!.states.after(ofFile[0]!).target.rocketmq : null;
    return release === null ? [] : [[file!, release]];
  });
}

/** Whether a server is known only from a plain configuration file. */
function hasOnlyPlainFile(server: DeployedServer | null): boolean {
  if (server === null || !server.hasFile || server.joins || isGeneratedFromTemplate(server)) return false;
  const { start, within, generatedBy } = server.file.facts;
  return (server.container ?? start ?? within ?? generatedBy) == null;
}

/** Returns the removed and added lines. Setting a key to its current value is not a change. */
function differences(old: ConfLines, lines: ConfLines): { removed: ConfLines; added: ConfLines } {
  const textOf = (some: ConfLines, key: string) =>
    JSON.stringify(some.filter((line) => line.key === key).map(({ value }) => value));
  const isChanged = ({ key }: ConfLines[number]) => textOf(old, key) !== textOf(lines, key);
  return {
    removed: old.filter((line) => !lines.includes(line) && isChanged(line)),
    added: lines.filter((line) => !old.includes(line) && isChanged(line)),
  };
}

function changeSettings(changes: FileChanges, server: DeployedServer, removed: ConfLines, added: ConfLines): void {
  const { path, pairs, within, isPartial } = server.file.facts;
  const isHere = (pair: ConfLines[number]) => (pair.path ?? path) === path;
  const ofFile = pairs.filter(isHere);
  const isWhole = within == null || isGeneratedFromTemplate(server);
  // Do not insert after `namesrvAddr`, which may come from the command line rather than the file.
  const after = isWhole ? null : ofFile.findLast(({ key }) => key !== 'namesrvAddr');
  if (after === undefined || !removed.every(isHere)) return void (changes.isExact = false);
  for (const { line, key } of removed) changes.removed.set(line, key);
  const id = confIdOf(server);
  if (!changes.added.has(id)) changes.added.set(id, { after, settings: new Map() });
  for (const { key, value } of added) changes.added.get(id)!.settings.set(key, value);
  if (isGeneratedFromTemplate(server))
    changes.isExact &&= isPartial !== true && !ofFile.some(({ isUnresolved }) => isUnresolved);
}

/**
 * Returns the lines of the file with the changes applied; null if a setting does not have a line to itself, as in a
 * quoted YAML string.
 * @param bytes the file, read as ISO-8859-1
 */
export function changedLines(bytes: string, changes: FileChanges): string[] | null {
  const byteOrderMark = /^(?:\xef\xbb\xbf)?/.exec(bytes)![0];
  const original = bytes.slice(byteOrderMark.length).match(/[^\r\n]*(?:\r\n?|\n)|[^\r\n]+/g) ?? [];
  const lineEnd = /\r\n?|\n/.exec(bytes)?.[0] ?? '\n';
  const lines = [...original];
  const replace = (number: number, content: string) => {
    lines[number - 1] = content + /[\r\n]*$/.exec(lines[number - 1]!)![0];
  };
  /** Returns the index after the last continuation line of a setting; null if the key is not on the expected line. */
  const endOf = (number: number, key: string) => {
    if (original[number - 1]?.trimStart().startsWith(key) !== true) return null;
    let end = number;
    while (end < lines.length && /(?<!\\)(\\\\)*\\[\r\n]+$/.test(original[end - 1]!)) end++;
    return end;
  };
  for (const [number, after] of changes.replaced) {
    if (number > lines.length) return null;
    replace(number, Buffer.from(after).toString('latin1'));
  }
  for (const { line, key, value } of changes.generatedFor?.file.facts.pairs ?? []) {
    if (!lines[line - 1]!.includes('{{')) continue;
    // Give up on non-ASCII values: the encoding in which Ansible writes them is unknown.
    if (/[^ -~]/.test(value) || endOf(line, key) !== line) return null;
    replace(line, `${key}=${value}`);
  }
  for (const [number, key] of changes.removed) {
    const end = endOf(number, key);
    if (end === null) return null;
    lines.fill('', number - 1, end);
  }
  for (const { after, settings } of changes.added.values()) {
    const end = after === null ? lines.length : endOf(after.line, after.key);
    if (end === null) return null;
    // In a script, the last setting can share its line with the quote that ends the configuration.
    if (after !== null && /["']/.test(original[end - 1]!) && !/["']/.test(after.value)) return null;
    const indent = after === null ? '' : /^[ \t]*/.exec(original[after.line - 1]!)![0];
    const more = propertiesText(Object.fromEntries(settings)).replaceAll(/(.*)\n/g, `${indent}$1${lineEnd}`);
    const last = lines[end - 1] ?? '';
    lines[Math.max(end - 1, 0)] = last + (/[^\r\n]$/.test(last) ? lineEnd : '') + more;
  }
  return [byteOrderMark, ...lines];
}
