import type { Release } from '../base/release.ts';
import { escapeJavaString, FilterError } from './filter-error.ts';

// Token kinds, with the names and in the order that error messages use.
const words = 'NOT AND OR BETWEEN IN TRUE FALSE NULL IS CONTAINS STARTSWITH ENDSWITH'.split(' ');
const literals = '<DECIMAL_LITERAL> <FLOATING_POINT_LITERAL> <STRING_LITERAL> <ID>'.split(' ');
const signs = '= <> > >= < <= ( , ) - +'.split(' ');
export const tokenKinds = [...words, ...literals, ...signs];

export const eofTokenKind = '<EOF>';

export interface Token {
  readonly kind: string;
  readonly image: string;
  /** Offset of the token in the text. For `<EOF>`, the offset of the last character. */
  readonly at: number;
}

/** The text search operators. They are keywords since 5.1.3, and ordinary identifiers in earlier releases. */
const textSearches = new Set(['CONTAINS', 'STARTSWITH', 'ENDSWITH']);

const skipped = /[ \t\n\r\f]+|--[^\n\r]*[\n\r]|\/\*[^*]*\*+(?:[^*/][^*]*\*+)*\//y;
const token =
  /((?:\d+\.\d*|\.\d+)(?:[eE][+-]?\d+)?|\d+[eE][+-]?\d+)|(0|[1-9]\d*[lL]?)|('[^']*(?:''[^']*)*')|([A-Za-z_$][\w$]*)|<>|<=|>=|[=<>(),+-]/y;

/** Splits an expression into tokens on demand, so invalid text after the last requested token causes no error. */
export class Tokenizer {
  readonly text: string;
  readonly #release: Release;
  #at = 0;

  constructor(text: string, release: Release) {
    this.text = text;
    this.#release = release;
  }

  /** Returns the next token, or `<EOF>` at the end. Throws `FilterError` on a lexical error. */
  next(): Token {
    const { text } = this;
    for (skipped.lastIndex = this.#at; skipped.test(text); skipped.lastIndex = this.#at) this.#at = skipped.lastIndex;
    const at = this.#at;
    if (at === text.length) return { kind: eofTokenKind, image: '', at: at - 1 };
    token.lastIndex = at;
    const match = token.exec(text);
    if (match === null) throw lexicalError(text, at);
    const [image, float, integer, quoted, name] = match;
    this.#at = at + image.length;
    if (name !== undefined) return { kind: this.#kindOfWord(name), image, at };
    if (float !== undefined) return { kind: '<FLOATING_POINT_LITERAL>', image, at };
    if (integer !== undefined) return { kind: '<DECIMAL_LITERAL>', image, at };
    return { kind: quoted === undefined ? image : '<STRING_LITERAL>', image, at };
  }

  #kindOfWord(name: string): string {
    const word = name.toUpperCase();
    const isWord = words.includes(word) && (this.#release === 'new' || !textSearches.has(word));
    return isWord ? word : '<ID>';
  }
}

/** Returns the 1-based line and column of an offset, with tab stops every 8 columns. A negative offset gives 0, 0. */
export function lineAndColumnOf(text: string, at: number): { line: number; column: number } {
  if (at < 0) return { line: 0, column: 0 };
  let line = 1;
  let column = 0;
  for (let i = 0; i <= at; i++) {
    const before = text[i - 1];
    column++;
    if (before === '\n' || (before === '\r' && text[i] !== '\n')) {
      line++;
      column = 1;
    }
    if (text[i] === '\t') column += (8 - (column % 8)) % 8;
  }
  return { line, column };
}

/**
 * Builds Apache RocketMQ's lexical error message, which names the offending character (or EOF) and the partial token
 * before it.
 */
function lexicalError(text: string, at: number): FilterError {
  const end = failedTokenEnd(text, at);
  let { line, column } = lineAndColumnOf(text, end - 1);
  const isShort = end - at === 1;
  let encountered: string;
  let after: string;
  if (end === text.length) {
    const last = text[end - 1];
    if (last === '\n' || last === '\r') {
      line++;
      column = 0;
    } else column++;
    encountered = '<EOF> ';
    after = isShort ? '' : text.slice(at, end);
  } else {
    encountered = `"${escapeJavaString(text[end - 1]!)}" (${text.charCodeAt(end - 1)}), `;
    after = isShort ? '' : text.slice(at, end - 1);
  }
  const place = `Lexical error at line ${line}, column ${column}.`;
  return new FilterError(
    `org.apache.rocketmq.filter.parser.TokenMgrError: ${place}  Encountered: ${encountered}after : "${escapeJavaString(after)}"`,
  );
}

/**
 * Returns how far Apache RocketMQ's lexer reads before it fails: to the end for an unterminated string or comment, and
 * one extra character after `.` or `/`.
 */
function failedTokenEnd(text: string, at: number): number {
  const first = text[at];
  if (first === "'" || text.startsWith('/*', at)) return text.length;
  return first === '.' || first === '/' ? Math.min(at + 2, text.length) : at + 1;
}
