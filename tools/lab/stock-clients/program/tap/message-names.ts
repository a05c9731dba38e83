import { inflateSync } from 'node:zlib';
import { SysFlag } from '../../../../../reference-impl/message/types.ts';
import { idLengthMax } from '../../protocol.ts';
import type { MessageIdCandidates } from '../../../judge/program/traffic.ts';

const jsonBytesMax = 256 * 1024;
const fieldsMax = 64;

/** The texts in a message that could be its id. */
export function extractIdCandidates(keys: string, body: Uint8Array, sysFlag: number): MessageIdCandidates {
  const text = textOf(body, sysFlag);
  return { names: [keys, ...keys.split(' '), text].filter(canBeId), fields: fieldsOf(text) };
}

/**
 * Returns a copy of a message without the candidate texts that are not ids. Removed names become empty strings, so that
 * the others keep their positions.
 */
export function withIdsOnly<Message extends MessageIdCandidates>(
  message: Message,
  isId: (text: string) => boolean,
): Message {
  const fields = Object.fromEntries(Object.entries(message.fields ?? {}).filter(([, text]) => isId(text)));
  return { ...message, names: message.names.map((name) => (isId(name) ? name : '')), fields };
}

function canBeId(text: string): boolean {
  return text !== '' && text.length <= idLengthMax;
}

function textOf(body: Uint8Array, sysFlag: number): string {
  if ((sysFlag & SysFlag.COMPRESSED) === 0) return body.length <= jsonBytesMax ? Buffer.from(body).toString() : '';
  try {
    return inflateSync(body, { maxOutputLength: jsonBytesMax }).toString();
  } catch {
    return ''; // too large, or not the default compression
  }
}

/**
 * Returns the strings and numbers of a JSON body, by path. The outermost values come first, because the id is most
 * likely among them.
 */
function fieldsOf(text: string): MessageIdCandidates['fields'] {
  if (!/^\s*\{/.test(text)) return undefined;
  const members: [path: string, value: unknown][] = [['', parsed(text)]];
  for (const [path, value] of members)
    if (typeof value === 'object' && value !== null)
      for (const [name, member] of Object.entries(value).slice(0, fieldsMax - members.length))
        members.push([`${path}.${name}`, member]);
  return Object.fromEntries(
    members.flatMap(([path, value]) => (typeof value === 'string' && canBeId(value) ? [[path, value]] : [])),
  );
}

function parsed(text: string): unknown {
  const withDigits = (_key: string, value: unknown, context?: { readonly source?: string }) =>
    typeof value === 'number' ? context?.source : value;
  try {
    return JSON.parse(text, withDigits);
  } catch {
    return null; // the body only looks like JSON
  }
}
