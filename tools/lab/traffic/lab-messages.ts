import { type Contents, derivedContents } from '../judge/history/contents.ts';

/**
 * A message whose contents any reader can verify.
 * @param length the body length in bytes; by default derived from the key
 */
export function contentsOf(
  key: string,
  length?: number,
  bornTimestamp = Date.now(),
  more?: Contents['properties'],
): Contents {
  const contents = derivedContents(key, bornTimestamp, length);
  return more === undefined ? contents : { ...contents, properties: { ...contents.properties, ...more } };
}
