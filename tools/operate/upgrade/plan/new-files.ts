import { isUtf8 } from 'node:buffer';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { ConfFile } from '../../../model/deployment/conf-file.ts';
import { fromUser } from '../../../base/paths/user-folder.ts';
import { blank, blankedWithComments } from '../../../base/secrets.ts';
import { propertiesText } from '../../../base/text/properties-text.ts';
import type { ScriptStep } from '../../../lab/upgrade/script.ts';
import type { SiteMember } from '../../../lab/upgrade/site.ts';
import type { Server } from '../site/server.ts';
import { stepsOn } from './steps-on.ts';
import { fillSettings } from '../../../lab/upgrade/placeholders.ts';

/** The files of the user's servers, and the steps that change them. */
export interface PlannedFiles {
  readonly members: readonly SiteMember[];
  readonly script: readonly ScriptStep[];
  readonly serverOf: (member: SiteMember) => Server | null;
}

export type Lines = ConfFile['facts']['pairs'];

/** The lines of a member's file as a plan leaves them. Those that it does not change are the same objects. */
export function linesAfter(script: readonly ScriptStep[], member: SiteMember, file: ConfFile): Lines {
  return linesBy(stepsOn(script, member), member, file);
}

/** The lines that a member has at its last start: a step behind that may remove some again. */
export function linesToStart(script: readonly ScriptStep[], member: SiteMember, file: ConfFile): Lines {
  const steps = stepsOn(script, member);
  const last = steps.findLastIndex(({ action }) => action.verb === 'start');
  return linesBy(last === -1 ? steps : steps.slice(0, last), member, file);
}

function linesBy(steps: readonly ScriptStep[], member: SiteMember, file: ConfFile): Lines {
  return steps.reduce((lines, step) => changedBy(step, member, file, lines), file.facts.pairs);
}

/** A step sets or removes keys, or does neither. */
function changedBy({ action }: ScriptStep, { labels }: SiteMember, file: ConfFile, lines: Lines): Lines {
  const without = (keys: readonly string[]) => lines.filter(({ key }) => !keys.includes(key));
  if (action.verb === 'unset') return without(action.of);
  if (action.verb !== 'set') return lines;
  const set = fillSettings(action.of, labels);
  const added = Object.entries(set).map(([key, value]) => ({ key, value: String(value), line: file.line(key) }));
  return [...without(Object.keys(set)), ...added];
}

/** Writes the user's files as their processes start with them, where a plan changes any. Returns a note that says where they are. */
export function writeNewFiles(
  { members, script, serverOf }: PlannedFiles,
  folder: string,
  shown: (place: string) => string,
): string[] {
  const changed = members.flatMap((member) => {
    const file = serverOf(member)?.file;
    const lines = file === undefined ? [] : linesToStart(script, member, file);
    const old = file?.facts.pairs ?? [];
    const isSame = lines.length === old.length && lines.every((line) => old.includes(line));
    return file === undefined || isSame ? [] : [{ name: member.name, file, lines }];
  });
  if (changed.length === 0) return [];
  let hasSecrets = false;
  // The plan knows that folder by `~` alone, which RocketMQ takes for a name.
  const isBelowHome = changed.some(({ lines, file }) =>
    lines.some((line) => !file.facts.pairs.includes(line) && line.value.startsWith('~/')),
  );
  const root = givenFolder({ members, serverOf });
  for (const { name, file, lines } of changed) {
    const bytes = /\.(conf|properties)$/.test(file.path) ? readFileSync(fromUser(file.path)) : null;
    const place = bytes === null ? path.join(folder, `${name}.conf`) : placeOfNew(file.path, root, folder);
    mkdirSync(path.dirname(place), { recursive: true });
    // A file in another encoding, such as GBK, keeps its bytes.
    const encoding = bytes === null || isUtf8(bytes) ? 'utf8' : 'latin1';
    const text = textOf(file, lines, bytes?.toString(encoding) ?? null);
    const safe = blankedWithComments(text);
    hasSecrets ||= safe !== text || lines.some(({ value }) => value.includes(blank));
    writeFileSync(place, safe, encoding);
  }
  const missing = hasSecrets ? ` Secrets are masked: replace ${blank} with your values.` : '';
  const home = isBelowHome ? " Replace ~ in them with the user's home folder." : '';
  return [
    `The updated versions of your configuration files are in ${shown(folder)}. Install each one only at the step that changes it.${missing}${home}`,
  ];
}

/** The folder that has the files of all running servers. Their new versions keep the names and folders that they have below it. */
export function givenFolder({ members, serverOf }: Pick<PlannedFiles, 'members' | 'serverOf'>): string {
  const files = members.flatMap((member) => {
    const server = member.joins ? null : serverOf(member);
    return [
      ...(server?.hasFile ? [server.file.path] : []),
      ...(server?.container ? [server.container.workload.path] : []),
    ];
  });
  return commonFolder(files.map(fromUser));
}

function commonFolder(files: readonly string[]): string {
  const [first = '', ...others] = files.map((file) => path.dirname(file));
  const isCommon = (folder: string) => others.every((other) => `${other}/`.startsWith(`${folder}/`));
  let common = first;
  while (!isCommon(common) && common !== path.dirname(common)) common = path.dirname(common);
  return common;
}

/** Where the new version of a file goes. One from outside of that folder keeps the part of its path that differs. */
export function placeOfNew(file: string, given: string, folder: string): string {
  return path.join(folder, path.relative(given, fromUser(file)).replace(/^(\.\.[/\\])+/, ''));
}

/** With the comments of the old file, where that is a file of its own. */
function textOf(file: ConfFile, lines: Lines, oldText: string | null): string {
  const settings = (some: Lines) => propertiesText(Object.fromEntries(some.map(({ key, value }) => [key, value])));
  if (oldText === null) return settings(lines);
  const old = file.facts.pairs;
  const gone = new Set(old.filter((line) => !lines.includes(line)).map(({ line }) => line));
  let isGone = false;
  const kept = oldText
    .replace(/[\r\n]+$/, '')
    .split('\n')
    .filter((_, i, all) => {
      if (!continues(all[i - 1])) isGone = gone.has(i + 1);
      return !isGone;
    });
  return `${kept.join('\n')}\n${settings(lines.filter((line) => !old.includes(line)))}`;
}

/** Whether the value of a line goes on in the next one. */
function continues(line = ''): boolean {
  return !/^\s*[#!]/.test(line) && /(?<!\\)(\\\\)*\\\r?$/.test(line);
}
