import { z } from 'zod';
import { didYouMean } from '../base/text/nearest.ts';

// Schemas for the arguments of the public API. Each error message is the end of a sentence, such as "must be a string",
// and `assertValue` puts the name of the option before it. Null and undefined count as not given.

/** One schema for each option of `T`. */
type OptionSchemas<T> = { readonly [name in keyof T]-?: z.ZodType };

const mustBe = (words: string) => ({
  error: ({ input }: { readonly input?: unknown }) => `must be ${words}, not ${describeValue(input)}`,
});
const takesOptions = ({ input }: { readonly input?: unknown }) =>
  `takes options like { name: value }, not ${describeValue(input)}`;

/** Returns a schema for a number. Unlike `z.number()`, it accepts `Infinity`, which disables a timeout. */
const anyNumber = (words: string) => z.custom<number>((value) => typeof value === 'number', mustBe(words));

export const stringSchema = z.string(mustBe('a string'));
export const stringOrListSchema = z.union(
  [stringSchema, z.array(stringSchema)],
  mustBe('a string or an array of strings'),
);
export const booleanSchema = z.boolean(mustBe('true or false'));
export const millisecondsSchema = anyNumber('a time in ms').refine((ms) => ms >= 0, mustBe('a time in ms'));
export const countSchema = z.int(mustBe('a whole number')).nonnegative(mustBe('a whole number'));
/**
 * The schema of an `AbortSignal`. It checks by duck typing, because test environments can have their own `AbortSignal`
 * class.
 */
export const abortSignalSchema = z.custom(
  (value) => typeof (value as Partial<AbortSignal>).throwIfAborted === 'function',
  mustBe('an AbortSignal, such as t.signal'),
);
export const scalarSchema = z.union(
  [stringSchema, anyNumber('a number'), booleanSchema],
  mustBe('a string, a number or a boolean'),
);
export const settingsSchema = recordSchema(scalarSchema);

export function callbackSchema(example: string): z.ZodType {
  return z.custom((value) => typeof value === 'function', mustBe(`a function, such as ${example}`));
}

export function recordSchema(values: z.ZodType): z.ZodType {
  return z.preprocess(withoutAbsent, z.record(z.string(), values, { error: takesOptions }));
}

/** Returns the schema of an options object. It rejects unknown options, which would otherwise be silently ignored. */
export function optionsSchema<T>(schemas: OptionSchemas<T>): z.ZodType {
  const names = Object.keys(schemas);
  const unknown = (name: string) =>
    `has no option "${name}".${didYouMean(name, names) || ` Valid options: ${names.join(', ')}`}`;
  const object = z.strictObject(schemas, {
    error: (issue) => (issue.code === 'unrecognized_keys' ? unknown(issue.keys[0]!) : takesOptions(issue)),
  });
  return z.preprocess(withoutAbsent, object.partial());
}

function withoutAbsent(given: unknown): unknown {
  if (typeof given !== 'object' || given === null || Array.isArray(given)) return given;
  return Object.fromEntries(Object.entries(given).filter(([, value]) => value !== undefined && value !== null));
}

/**
 * Validates `value` against `schema`, and throws a `TypeError` for the first mistake.
 * @param name the call or argument to name in the error message
 */
export function assertValue(name: string, value: unknown, schema: z.ZodType): void {
  const issue = schema.safeParse(value).error?.issues[0];
  if (issue === undefined) return;
  throw new TypeError(`${issue.path.join('.') || name} ${issue.message}${issue.message.endsWith('?') ? '' : '.'}`);
}

export function describeValue(value: unknown): string {
  if (typeof value === 'string') return JSON.stringify(value);
  if (typeof value === 'function') return 'a function';
  if (Array.isArray(value)) return 'a list';
  return typeof value === 'object' && value !== null ? 'an object' : String(value);
}
