import path from 'node:path';
import { readFileSync, writeFileSync } from 'node:fs';
import escapeRegExp from 'escape-string-regexp';
import type { FileEdit, SettingsEdit } from '../../../../lab/upgrade/instructions/instruction.ts';
import { omissionMark } from '../../platforms/excerpt.ts';

export class Editor {
  readonly #folder: string;
  /** For each current line of a file, its number when the runbook was written; null for a line added since. */
  readonly #numbers = new Map<string, readonly (number | null)[]>();

  constructor(folder: string) {
    this.#folder = folder;
  }

  /** Throws if a line matches neither the old nor the new text of the diff. */
  edit(edit: FileEdit | SettingsEdit): void {
    const file = path.join(this.#folder, edit.file);
    const texts = readFileSync(file, 'utf8').split('\n');
    const numbers = this.#numbers.get(file) ?? texts.map((_, i) => i + 1);
    const before = texts.map((text, i) => ({ text, number: numbers[i] ?? null }));
    const lines = edit.kind === 'edit' ? withLines(edit, before) : withSettings(edit, before);
    this.#numbers.set(
      file,
      lines.map(({ number }) => number),
    );
    writeFileSync(file, lines.map(({ text }) => text).join('\n'));
  }
}

interface Line {
  readonly text: string;
  readonly number: number | null;
}

function withLines({ file, lines: changes }: FileEdit, lines: readonly Line[]): Line[] {
  return lines.map(({ text, number }) => {
    const change = changes.find(({ line }) => line === number);
    if (
      change === undefined ||
      (omittedIn(text, change.after) !== null && omittedIn(text, change.before ?? '') === null)
    )
      return { text, number };
    const rest = omittedIn(text, change.before ?? '');
    if (rest === null) throw new Error(`${file}:${number} is "${text}", not "${change.before}".`);
    return { text: change.after.replaceAll(omissionMark, () => rest.shift()!), number };
  });
}

/** Returns the parts of a line that an excerpt omits; null if the excerpt does not match the line. */
function omittedIn(line: string, excerpt: string): string[] | null {
  return new RegExp(`^${excerpt.split(omissionMark).map(escapeRegExp).join('(.*)')}$`).exec(line)?.slice(1) ?? null;
}

function withSettings({ within, changes }: SettingsEdit, lines: readonly Line[]): Line[] {
  const [from, to] = within === null ? [0, lines.length] : textIn(lines, within);
  const selected = lines.slice(from, to);
  const indent = indentOf(selected[0]?.text ?? '');
  const written = changes.flatMap(({ key, to: value }) =>
    value === null ? [] : [{ text: `${indent}${key}=${value}`, number: null }],
  );
  const kept = selected.filter(({ text }) => !changes.some(({ key }) => /^ *(\w+) *[=:]/.exec(text)?.[1] === key));
  return [...lines.slice(0, from), ...written, ...kept, ...lines.slice(to)];
}

function textIn(lines: readonly Line[], name: string): [from: number, to: number] {
  const head = lines.findIndex(({ text }) => text.trim() === `${name}: |`);
  if (head === -1) throw new Error(`There is no ${name}.`);
  const indent = indentOf(lines[head]!.text);
  const end = lines.findIndex(({ text }, i) => i > head && !text.startsWith(`${indent} `));
  return [head + 1, end];
}

const indentOf = (text: string) => /^ */.exec(text)![0];
