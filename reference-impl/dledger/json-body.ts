// Encoding of DLedger message bodies, which are fastjson beans: JSON with sorted keys and without null fields.
import { SwitchlabError, errorText } from '../base/errors.ts';

export type JsonBean = Record<string, unknown>;

export function encodeBean(bean: JsonBean): Buffer {
  const sorted = Object.keys(bean).sort();
  return Buffer.from(JSON.stringify(Object.fromEntries(sorted.map((key) => [key, bean[key]]))));
}

/** Parses a message body. Throws BODY_MALFORMED, as do the field accessors below. */
export function decodeBean(body: Uint8Array | null): JsonBean {
  try {
    const bean: unknown = JSON.parse(Buffer.from(body ?? []).toString());
    if (typeof bean === 'object' && bean !== null) return bean as JsonBean;
    throw new Error('not an object');
  } catch (thrown) {
    throw malformedBeanError(errorText(thrown));
  }
}

export function beanString(bean: JsonBean, key: string): string {
  const value = bean[key] ?? '';
  if (typeof value !== 'string') throw malformedBeanError(`${key} is not text`);
  return value;
}

export function beanInteger(bean: JsonBean, key: string, missing?: number): number {
  const value = bean[key] ?? missing;
  if (!Number.isSafeInteger(value)) throw malformedBeanError(`${key} is not a number`);
  return value as number;
}

export function malformedBeanError(what: string): SwitchlabError {
  return new SwitchlabError('BODY_MALFORMED', `DLedger message: ${what}.`);
}
