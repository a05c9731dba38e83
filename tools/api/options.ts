import { didYouMean } from '../base/text/nearest.ts';

/** Throws `TypeError` for an invalid value. @param place the option's full name, such as `config.broker` */
export type OptionCheck = (place: string, value: unknown) => void;

export type OptionChecks<T> = { readonly [name in keyof T]-?: OptionCheck };

export const text = being('a text', (value) => typeof value === 'string');
export const texts = being('a string or an array of strings', (value) =>
  [value].flat().every((one) => typeof one === 'string'),
);
export const trueOrFalse = being('true or false', (value) => typeof value === 'boolean');
export const milliseconds = being('a time in ms', (value) => typeof value === 'number' && value >= 0);
export const count = being('a whole number', (value) => Number.isInteger(value) && Number(value) >= 0);
/** Checks by duck typing, because test environments can have their own `AbortSignal` class. */
export const abortSignal = being(
  'an AbortSignal, such as t.signal',
  (value) => typeof (value as Partial<AbortSignal>).throwIfAborted === 'function',
);
export const plain = being('a string, a number or a boolean', (value) =>
  ['string', 'number', 'boolean'].includes(typeof value),
);

export function callbackLike(example: string): OptionCheck {
  return being(`a function, such as ${example}`, (value) => typeof value === 'function');
}

export const settings = mapping(plain);

function being(words: string, fits: (value: unknown) => boolean): OptionCheck {
  return (place, value) => {
    if (!fits(value)) throw new TypeError(`${place} must be ${words}, not ${describeValue(value)}.`);
  };
}

export function options<T>(checks: OptionChecks<T>): OptionCheck {
  return (place, value) => assertNames(place, `${place}.`, value, checks);
}

export function mapping(check: OptionCheck): OptionCheck {
  return (place, value) => {
    for (const [name, one] of entriesOf(place, value)) check(`${place}.${name}`, one);
  };
}

/** Throws `TypeError` for an invalid value, and for an unknown option, which would otherwise be silently ignored. */
export function assertOptions<T>(call: string, given: unknown, checks: OptionChecks<T>): void {
  assertNames(call, '', given, checks);
}

function assertNames<T>(place: string, prefix: string, given: unknown, checks: OptionChecks<T>): void {
  const names = Object.keys(checks);
  for (const [name, value] of entriesOf(place, given)) {
    if (!names.includes(name))
      throw new TypeError(
        `${place} has no option "${name}".${didYouMean(name, names) || ` Valid options: ${names.join(', ')}.`}`,
      );
    checks[name as keyof T](prefix + name, value);
  }
}

/** The entries of an options object. Null and undefined values count as not given. */
function entriesOf(place: string, given: unknown): [string, unknown][] {
  if (typeof given !== 'object' || given === null || Array.isArray(given))
    throw new TypeError(`${place} takes options like { name: value }, not ${describeValue(given)}.`);
  return Object.entries(given).filter(([, value]) => value !== undefined && value !== null);
}

export function describeValue(value: unknown): string {
  if (typeof value === 'string') return JSON.stringify(value);
  if (typeof value === 'function') return 'a function';
  if (Array.isArray(value)) return 'a list';
  return typeof value === 'object' && value !== null ? 'an object' : String(value);
}
