import { inputLimits } from '../../../../base/input/input-limits.ts';
import type { ShellPiece } from '../shell/shell-piece.ts';
import type { FileLocation, LocatedSetting } from '../workload.ts';

export type ComposeVariables = ReadonlyMap<string, string>;

/** Parses the `NAME=value` lines of an `.env` file or `env_file`, removing quotes and comments. */
export function parseEnvFile(text: string, path: string): LocatedSetting[] {
  const known = new Map<string, string>();
  return text.split(/\r?\n/).flatMap((written, i) => {
    const [, key, rest = ''] = /^(?:export\s+)?([\w.-]+)\s*=\s*(.*)$/s.exec(written.trim()) ?? [];
    if (key === undefined) return [];
    const [, double, single] = /^(?:"((?:[^"\\]|\\.)*)"|'([^']*)')(?:\s+#.*)?$/.exec(rest) ?? [];
    const plain = rest.split(/(?:^|\s)#/, 1)[0]!.trimEnd();
    const { text: value, isUnresolved } =
      single === undefined
        ? interpolateComposeVariables(double ?? plain, known)
        : { text: single, isUnresolved: false };
    known.set(key, value);
    return [{ path, line: i + 1, key, value, isUnresolved }];
  });
}

/**
 * Returns placeholder variables for an `env_file` that is not among the input files. Such files are often private, and
 * may set NAMESRV_ADDR.
 */
export function missingEnvFilePlaceholders(file: string, place: FileLocation): LocatedSetting[] {
  return [
    { ...place, key: 'NAMESRV_ADDR', value: '$NAMESRV_ADDR', isUnresolved: true },
    { ...place, key: '', value: '', unseenSource: file },
  ];
}

/**
 * Substitutes variables as Docker Compose does. A variable without a value or default is left unresolved, because the
 * shell that runs Compose may define it. Text that exceeds the size or nesting limit is also left unresolved.
 */
export function interpolateComposeVariables(text: string, variables: ComposeVariables, depth = 0): ShellPiece {
  if (depth > inputLimits.nesting) return { text, isUnresolved: true };
  let isUnresolved = false;
  let filled = '';
  let at = 0;
  for (let start = text.indexOf('$'); start >= 0; start = text.indexOf('$', at)) {
    filled += text.slice(at, start);
    const { length, ...piece } = variableAt(text, start, variables, depth);
    filled += piece.text;
    isUnresolved ||= piece.isUnresolved;
    at = start + length;
    if (filled.length - at > inputLimits.expandedBytes) return { text, isUnresolved: true };
  }
  return { text: filled + text.slice(at), isUnresolved };
}

function variableAt(
  text: string,
  start: number,
  variables: ComposeVariables,
  depth: number,
): ShellPiece & { readonly length: number } {
  const rest = text.slice(start);
  // `$$` is an escape for a single `$`, which the shell in the container may then expand as a variable.
  if (rest.startsWith('$$')) return { text: '$', isUnresolved: /^\$\$[\w({]/.test(rest), length: 2 };
  const name = /^\$([A-Za-z_]\w*)/.exec(rest);
  if (name !== null) {
    const value = variables.get(name[1]!);
    return { text: value ?? name[0], isUnresolved: value === undefined, length: name[0].length };
  }
  if (!rest.startsWith('${')) return { text: '$', isUnresolved: false, length: 1 };
  const length = closingBrace(rest) + 1;
  return { ...braced(rest.slice(0, length), variables, depth), length };
}

/**
 * Expands a variable in braces: `${NAME}`, `${NAME:-default}`, `${NAME:?message}`, `${NAME:+other}`, or one of these
 * without the colon.
 */
function braced(written: string, variables: ComposeVariables, depth: number): ShellPiece {
  const match = /^\$\{([A-Za-z_]\w*)(?:(:?)([-?+])(.*))?\}$/s.exec(written);
  if (match === null) return { text: written, isUnresolved: true };
  const [, name, colon, operator, other = ''] = match;
  const value = variables.get(name!);
  const isSet = value !== undefined && (colon !== ':' || value !== '');
  if (operator === '+')
    return isSet ? interpolateComposeVariables(other, variables, depth + 1) : { text: '', isUnresolved: false };
  if (isSet) return { text: value, isUnresolved: false };
  return operator === '-'
    ? interpolateComposeVariables(other, variables, depth + 1)
    : { text: value ?? written, isUnresolved: value === undefined };
}

function closingBrace(text: string): number {
  let depth = 0;
  for (let at = 1; at < text.length; at++) {
    if (text[at] === '{') depth++;
    if (text[at] === '}' && --depth === 0) return at;
  }
  return text.length - 1;
}
