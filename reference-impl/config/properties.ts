// Parser for the java.util.Properties format, in ISO-8859-1:
// - A property is `key=value`, `key:value` or `key value`. If a key repeats, the last value wins.
// - # or ! starts a comment line, and a trailing backslash continues a line. The escapes are \t \n \r \f \\ \uXXXX.
// - Whitespace around the separator is dropped, but trailing whitespace belongs to the value.
import { readFileSync } from 'node:fs';
import { Comment, Pair, parseLines } from 'dot-properties';
import { SwitchlabError, errorText } from '../base/errors.ts';

/** One property, with the 1-based number of the line on which its key starts. */
export interface PropertyLine {
  readonly key: string;
  readonly value: string;
  readonly line: number;
  /** The property's source text, including separator, escapes and continuation lines. */
  readonly written?: string;
  /** The commented-out settings above this property. The last property of a file also gets those below it. */
  readonly commentedOut?: readonly PropertyLine[];
  /** The error message, if this line makes Java reject the file. */
  readonly damage?: string;
}

/** Reads a file in ISO-8859-1, as Java does. Throws CONFIG_FILE_MISSING or CONFIG_FILE_UNREADABLE. */
export function readProperties(file: string, parse = parseProperties): PropertyLine[] {
  let text: string;
  try {
    text = readFileSync(file, 'latin1');
  } catch (thrown) {
    const code = (thrown as NodeJS.ErrnoException).code === 'ENOENT' ? 'CONFIG_FILE_MISSING' : 'CONFIG_FILE_UNREADABLE';
    throw new SwitchlabError(code, `Configuration file ${file}: ${errorText(thrown)}.`, { cause: thrown });
  }
  return parse(text, file);
}

/**
 * Returns the properties in `text` in order, including duplicates. Like Java, rejects a malformed \u escape: throws
 * CONFIG_FILE_UNREADABLE with `origin` and the line number.
 */
export function parseProperties(text: string, origin: string): PropertyLine[] {
  const pairs = parseAllProperties(text);
  const damaged = pairs.find(({ damage }) => damage !== undefined);
  if (damaged === undefined) return pairs;
  throw new SwitchlabError('CONFIG_FILE_UNREADABLE', `${origin}, line ${damaged.line}: ${damaged.damage}.`);
}

/** Like `parseProperties`, but records malformed escapes in `damage` instead of throwing. */
export function parseAllProperties(text: string): PropertyLine[] {
  const source = text.replaceAll(/\r\n?/g, '\n');
  const lineAt = lineCounter(source);
  const pairs: PropertyLine[] = [];
  let commentedOut: PropertyLine[] = [];
  for (const node of parseLines(source, true)) {
    const [start, , , end] = node.range as [number, number, number, number];
    const line = lineAt(start);
    if (node instanceof Comment) {
      const [, key, value] = settingInComment.exec(node.comment) ?? [];
      if (key !== undefined) commentedOut.push({ key, value: value!, line });
    }
    if (!(node instanceof Pair)) continue;
    const written = source.slice(start, end);
    const damage = damagedEscape.test(written) && { damage: escapeRemedy };
    pairs.push({
      key: node.key,
      value: node.value,
      line,
      written,
      ...damage,
      ...(commentedOut.length > 0 && { commentedOut }),
    });
    commentedOut = [];
  }
  const last = pairs.pop();
  if (last === undefined) return [];
  return [
    ...pairs,
    commentedOut.length === 0 ? last : { ...last, commentedOut: [...(last.commentedOut ?? []), ...commentedOut] },
  ];
}

const settingInComment = /^[#!\s]+([\w.]+)\s*[=:]\s*(.*)$/;

const escapeRemedy = 'damaged \\u escape: four hexadecimal digits must follow. In a path, write / instead of \\';
/** Matches a \u escape (an odd number of backslashes) that is not followed by four hexadecimal digits. */
const damagedEscape = /(?<!\\)(?:\\\\)*\\u(?![0-9a-fA-F]{4})/;

/** Returns a function that maps offsets to line numbers. It must be called with increasing offsets. */
function lineCounter(source: string): (offset: number) => number {
  let line = 1;
  let passed = 0;
  return (offset) => {
    for (; passed < offset; passed++) if (source[passed] === '\n') line++;
    return line;
  };
}
