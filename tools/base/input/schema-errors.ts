import { z } from 'zod';
import { findClosestWord } from '../../../reference-impl/config/nearest.ts';

/** Re-exported for code that may not import from `reference-impl`. */
export { findClosestWord };

type Issue = z.core.$ZodRawIssue;

const typesInWords: Readonly<Record<string, string>> = {
  string: 'a text',
  number: 'a number',
  int: 'a whole number',
  boolean: 'true or false',
  object: 'a mapping',
  record: 'a mapping',
  array: 'a list',
};

/** The default error messages for schemas of settings files. The caller prefixes the location. */
export const schemaErrorMap: z.core.$ZodErrorMap = (issue) => {
  if (issue.code === 'invalid_type') return mustBeMessage(typesInWords[issue.expected] ?? issue.expected)(issue);
  if (issue.code === 'invalid_value')
    return mustBeMessage(`one of ${issue.values.join(', ')}`, issue.values.map(String))(issue);
  if (issue.code === 'unrecognized_keys') return `has unknown keys: ${unknownKeys(issue, issue.keys)}`;
  if (issue.code === 'invalid_union') return mustBeMessage('a plain value')(issue);
  if (issue.code === 'too_small' && (issue.origin === 'string' || issue.origin === 'array')) return 'must not be empty';
  return undefined;
};

export function mustBeMessage(be: string, words: readonly string[] = []): (issue: Issue) => string {
  return ({ input }) => {
    if (input === undefined) return `must be ${be}, but is missing`;
    const near = typeof input === 'string' ? findClosestWord(input, words) : undefined;
    return `must be ${be}, not ${shown(input)}${near === undefined ? '' : `: did you mean ${near}?`}`;
  };
}

export function notValidMessage(what: string): (issue: Issue) => string {
  return ({ input }) => `${shown(input)} is not a valid ${what}`;
}

function unknownKeys({ inst }: Issue, keys: readonly string[]): string {
  const known = inst instanceof z.ZodObject ? Object.keys(inst.shape) : [];
  const each = keys.map((key) => {
    const near = findClosestWord(key, known);
    return near === undefined ? key : `${key} (did you mean ${near}?)`;
  });
  return `${each.join(', ')}; valid keys are ${known.join(', ')}`;
}

function shown(input: unknown): string {
  if (input === null) return 'empty';
  if (Array.isArray(input)) return 'a list';
  if (typeof input === 'object') return 'a mapping';
  return JSON.stringify(input);
}
