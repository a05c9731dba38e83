import type { ExtFields } from './types.ts';

export const letterA = 0x61;
/** A V2 send header has the one-letter fields `a` to `n`. */
export const letterCount = 14;

/** Bit mask of the fields in a typical send: all except `l` (retries only) and `n` (omitted by older clients). */
const always = 0b01_0111_1111_1111;
const brokerName = 1 << 13;

/**
 * Builds the `ExtFields` for the letters whose bits are set in `seen`. The typical case uses one object literal, which
 * is three times faster than adding a dozen properties one by one.
 */
export function letteredFields(values: readonly string[], seen: number): ExtFields {
  if ((seen & ~brokerName) !== always) {
    const fields: ExtFields = {};
    for (let i = 0; i < letterCount; i++)
      if ((seen & (1 << i)) !== 0) fields[String.fromCharCode(letterA + i)] = values[i]!;
    return fields;
  }
  const fields: ExtFields = {
    a: values[0]!,
    b: values[1]!,
    c: values[2]!,
    d: values[3]!,
    e: values[4]!,
    f: values[5]!,
    g: values[6]!,
    h: values[7]!,
    i: values[8]!,
    j: values[9]!,
    k: values[10]!,
    m: values[12]!,
  };
  if ((seen & brokerName) !== 0) fields.n = values[13]!;
  return fields;
}
