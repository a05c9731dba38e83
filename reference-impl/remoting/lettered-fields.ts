import type { ExtFields } from './types.ts';

export const charCodeOfA = 0x61;
/** A V2 send header has the one-letter fields `a` to `n`. */
export const oneLetterFieldCount = 14;

/** Bit mask of the fields in a typical send: all except `l` (retries only) and `n` (omitted by older clients). */
const typicalFieldsMask = 0b01_0111_1111_1111;
const brokerNameBit = 1 << 13;

/**
 * Builds the `ExtFields` of a V2 send header from the values of its one-letter fields. `seen` has one bit for each
 * letter that is present. The typical case uses one object literal, which is three times faster than adding a dozen
 * properties one by one.
 */
export function buildOneLetterFields(values: readonly string[], seen: number): ExtFields {
  if ((seen & ~brokerNameBit) !== typicalFieldsMask) {
    const fields: ExtFields = {};
    for (let i = 0; i < oneLetterFieldCount; i++)
      if ((seen & (1 << i)) !== 0) fields[String.fromCharCode(charCodeOfA + i)] = values[i]!;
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
  if ((seen & brokerNameBit) !== 0) fields.n = values[13]!;
  return fields;
}
