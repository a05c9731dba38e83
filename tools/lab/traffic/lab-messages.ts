import { type MessageContents, derivedContents } from '../judge/history/contents.ts';

/**
 * Returns the contents of a test message. They are derived from its key, so that any reader can verify them.
 * @param length the body length in bytes; by default derived from the key
 */
export function verifiableContents(
  key: string,
  length?: number,
  bornTimestamp = Date.now(),
  more?: MessageContents['properties'],
): MessageContents {
  const contents = derivedContents(key, bornTimestamp, length);
  return more === undefined ? contents : { ...contents, properties: { ...contents.properties, ...more } };
}
