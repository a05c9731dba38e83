import { crc32 } from 'node:zlib';
import { PropertyName } from '../../../../../reference-impl/message/properties.ts';

const { KEYS: _keys, TAGS: _tags, ...ofSystem } = PropertyName;
/**
 * The properties that brokers set, change or remove. A program that forwards a message that it received sends them too.
 */
const systemProperty = new RegExp(
  `^(?:${Object.values(ofSystem).join('|')}|RECONSUME_TIME|M(?:IN|AX)_OFFSET|(?:1ST_)?POP_.*|(?:TIMER_|INNER_|__).*)$`,
);

/**
 * A checksum for each part of a message that brokers must preserve. The values are the user's data, and are not saved.
 */
export function messagePartChecksums(
  bodyCrc: number,
  properties: Iterable<readonly [name: string, value: string]>,
): number[] {
  const userProperties = [...properties].filter(([name]) => !systemProperty.test(name));
  return [bodyCrc, ...userProperties.map((entry) => crc32(entry.join('\u0001')))];
}
