import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { blankedFields, blankedValue, isSecret } from '../../../base/secrets.ts';
import { fromUser } from '../../../base/paths/user-folder.ts';
import { givenFolder, type Lines, linesAfter, linesToStart, placeOfNew, type PlannedFiles } from './new-files.ts';
import type { Server } from '../site/server.ts';
import { isUpgraded } from './steps-on.ts';
import { platformIn } from '../platforms/platform.ts';

/** What a plan makes of one file that starts containers. */
interface Changes {
  /** Lines that are replaced, by their numbers. */
  readonly edits: Map<number, string>;
  readonly removed: Set<number>;
  /** Lines that come after another one. */
  readonly added: Map<number, Set<string>>;
}

/**
 * Writes the Compose files and manifests of the user as they are after the upgrade. Returns a note that says where they are. A file with
 * secrets, or with a change that has no exact edit, is left out.
 */
export function writeNewDeployment(files: PlannedFiles, folder: string, shown: (place: string) => string): string[] {
  const texts = [...changesIn(files)].flatMap(([file, changes]) => {
    const text = changedText(readFileSync(fromUser(file), 'utf8'), changes);
    return text === null ? [] : [{ file, text }];
  });
  if (texts.length === 0) return [];
  const common = givenFolder(files);
  for (const { file, text } of texts) {
    const place = placeOfNew(file, common, folder);
    mkdirSync(path.dirname(place), { recursive: true });
    writeFileSync(place, text);
  }
  const hasPods = files.members.some((member) => files.serverOf(member)?.container?.workload.pods !== undefined);
  return [
    hasPods
      ? `The final versions of your manifests are in ${shown(folder)}. Compare yours with them after the last step.`
      : `The final versions of your Compose files are in ${shown(folder)}. Compare yours with them after the last step.`,
  ];
}

function changesIn({ members, script, serverOf }: PlannedFiles): Map<string, Changes> {
  const all = new Map<string, Changes>();
  const inexact = new Set<string>();
  const of = (file: string) => {
    const changes: Changes = all.get(file) ?? { edits: new Map(), removed: new Set(), added: new Map() };
    all.set(file, changes);
    return changes;
  };
  for (const member of members) {
    const server = serverOf(member);
    const { workload } = server?.container ?? {};
    if (server === null || workload === undefined || workload.kind === 'operator' || member.joins) continue;
    const edits = isUpgraded(script, member) ? platformIn(member)!.releaseEdits : [];
    if (edits == null) inexact.add(workload.path);
    for (const { file, lines } of edits ?? []) for (const { line, after } of lines) of(file).edits.set(line, after);
    if (server.file.facts.within == null) continue;
    // Manifests are shown as they are in the end, and Compose files are copied before their containers start.
    const linesOf = workload.pods === undefined ? linesToStart : linesAfter;
    changeText(server, linesOf(script, member, server.file), of(server.file.path));
  }
  return new Map([...all].filter(([file]) => !inexact.has(file)));
}

/** A configuration inside of a manifest. */
function changeText({ file }: Server, lines: Lines, { removed, added }: Changes): void {
  const own = file.facts.pairs.filter((pair) => pair.path === undefined || pair.path === file.path);
  for (const pair of own) if (!lines.includes(pair)) removed.add(pair.line);
  const last = Math.max(...own.map(({ line }) => line));
  const after = added.get(last) ?? new Set();
  for (const line of lines)
    if (!file.facts.pairs.includes(line)) after.add(`${line.key}=${blankedValue(line.key, line.value)}`);
  if (after.size > 0) added.set(last, after);
}

/** Null where it cannot be written. */
function changedText(text: string, { edits, removed, added }: Changes): string | null {
  const lines = text.split('\n');
  const hasSecrets = isSecret(text) || blankedFields(text) !== text;
  if (edits.size + removed.size + added.size === 0 || hasSecrets) return null;
  for (const [line, after] of edits) lines[line - 1] = lines[line - 1]!.replace(/^[^\r]*/, () => after);
  const changed = lines.flatMap((line, i) => {
    const indent = /^\s*/.exec(line)![0];
    const more = [...(added.get(i + 1) ?? [])].map((setting) => indent + setting);
    return (removed.has(i + 1) ? [] : [line]).concat(more);
  });
  return changed.join('\n');
}
