import { SwitchlabError } from '../base/errors.ts';

/**
 * An expression failed to compile or to evaluate (FILTER_ILLEGAL). The message matches the remark from an Apache
 * RocketMQ broker.
 */
export class FilterError extends SwitchlabError {
  constructor(message: string) {
    super('FILTER_ILLEGAL', message);
  }
}

/** Builds an error whose message looks like a Java exception, such as `java.lang.RuntimeException: …`. */
export function javaError(type: string, message: string): FilterError {
  return new FilterError(`java.lang.${type}: ${message}`);
}

/** Escapes `text` like a Java string literal. */
export function escapeJavaString(text: string): string {
  let result = '';
  for (let i = 0; i < text.length; i++) result += escapedUnit(text[i]!);
  return result;
}

const shortEscapes: Readonly<Record<string, string>> = {
  '\0': '',
  '\b': '\\b',
  '\t': '\\t',
  '\n': '\\n',
  '\f': '\\f',
  '\r': '\\r',
  '"': '\\"',
  "'": "\\'",
  '\\': '\\\\',
};

function escapedUnit(unit: string): string {
  const short = shortEscapes[unit];
  if (short !== undefined) return short;
  return unit >= ' ' && unit <= '~' ? unit : `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`;
}
