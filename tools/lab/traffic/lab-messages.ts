import { type Contents, derivedContents } from '../judge/history/contents.ts';

/** A message whose contents any reader can verify. @param length the body length in bytes; by default derived from the key */
export function contentsOf(key: string, length?: number, bornTimestamp = Date.now()): Contents {
  return derivedContents(key, bornTimestamp, length);
}

/** A lab message with further properties, such as its delay. */
export function contentsWith(key: string, properties: Contents['properties'], length?: number): Contents {
  const contents = contentsOf(key, length);
  return { ...contents, properties: { ...contents.properties, ...properties } };
}
