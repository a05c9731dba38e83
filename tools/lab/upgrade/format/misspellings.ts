// Detects common typing mistakes in a plan file. YAML parses a mistyped colon as something else, so the parser's own
// error does not name the cause.
import { verbArgumentSchemas } from '../action.ts';

const keys = [
  ...Object.keys(verbArgumentSchemas),
  'restart',
  'steps',
  'for',
  'on',
  'title',
  'include',
  'note',
  'before',
  'after',
  'rollback',
];
const key = String.raw`(?:^\s*(?:- +)?|[{,] *)(${keys.join('|')})`;

const misspellings: readonly (readonly [pattern: RegExp, remedy: (key: string) => string])[] = [
  [
    new RegExp(`${key} *：`),
    (name) => `"${name}" is followed by a full-width colon (：). Write "${name}: " with an ASCII colon and a space.`,
  ],
  [new RegExp(String.raw`${key}:[^\s/]`), (name) => `The colon after "${name}" needs a space after it.`],
  [
    /^\s*(?:- +)?(run|mqadmin|note|title|noReturn): +[^'"[{|>].*:(?: |$)/,
    (name) => `The text after "${name}" contains a colon. Put the whole text in quotes.`,
  ],
  [
    /^\s*- +\{ *(run|mqadmin): +[^'"[{][^,]*\{/,
    (name) => `The command after "${name}" contains braces. Put the whole command in quotes.`,
  ],
];

/** One message for each line of a plan that has a mistyped colon or a text that needs quotes. */
export function findYamlTypos(yaml: string, file: string): string[] {
  const messages: string[] = [];
  let textIndent = Number.POSITIVE_INFINITY;
  for (const [i, whole] of yaml.split(/\r\n?|\n/).entries()) {
    if (whole.trim() === '' || whole.search(/\S/) > textIndent) continue;
    const line = whole.replace(/(^|\s)#.*/, '').replaceAll(/'[^']*'|"[^"]*"/g, "''");
    // Skip the indented lines of a block scalar, such as those below `run: |`, because they are plain text.
    textIndent = /: +[|>][+-]?\s*$/.test(line) ? line.search(/[^\s-]/) : Number.POSITIVE_INFINITY;
    const [pattern, remedy] = misspellings.find(([candidate]) => candidate.test(line)) ?? [];
    if (pattern !== undefined) messages.push(`${file}:${i + 1} ${remedy!(pattern.exec(line)![1]!)}`);
  }
  return messages;
}
