// Version 1 of the protocol between the lab and a client program, a user's or a stock one. `docs/reference/programs.md`
// specifies it.
//
//   {"protocol":1}
//   {"event":"sent","id":"order-1"}            also: acknowledged, failed, processed
import { z } from 'zod';
import type { Account } from '../../../reference-impl/remoting/types.ts';
import { maskLogLine } from '../../base/secrets.ts';
import { toPrintableLine } from '../../base/text/one-line.ts';
import { signingEnvironment } from './signing.ts';

const version = 1;
export const idLengthMax = 256;
const quotedLengthMax = 200;

/**
 * The environment variables that give a program the NameServer address. Stock clients read the first, and Spring
 * prefers the others to its configuration files. The lab sets all of them, because the user's shell may have pointed
 * any of them at a production cluster.
 */
const namesrvVariables = [
  'NAMESRV_ADDR',
  'ROCKETMQ_NAME_SERVER',
  'ROCKETMQ_NAMESERVER',
  'SPRING_CLOUD_STREAM_ROCKETMQ_BINDER_NAMESERVER',
];

const eventLine = z.looseObject({
  event: z.enum(['sent', 'acknowledged', 'failed', 'processed']),
  id: z.union([z.string().min(1).max(idLengthMax), z.int().transform(String)]),
});
const eventMember = new RegExp(`"event":\\s*"(?:${eventLine.shape.event.options.join('|')})"`);

export type ProgramEvent = z.output<typeof eventLine>;

export interface ProgramSetup {
  /** The NameServer addresses, separated by semicolons. */
  readonly namesrvAddr: string;
  /** The Proxy's address, for gRPC clients. */
  readonly endpoint?: string;
  readonly topic: string;
  readonly group: string;
  readonly account: Account | null;
}

export function programEnvironment({
  namesrvAddr,
  endpoint,
  topic,
  group,
  account,
}: ProgramSetup): Record<string, string> {
  return {
    SWITCHLAB_NAMESRV_ADDR: namesrvAddr,
    ...Object.fromEntries(namesrvVariables.map((name) => [name, namesrvAddr])),
    ...(endpoint === undefined ? {} : { SWITCHLAB_ENDPOINT: endpoint }),
    SWITCHLAB_TOPIC: topic,
    SWITCHLAB_GROUP: group,
    ...signingEnvironment(account),
  };
}

/**
 * Returns a function that parses each output line of one program. If a line breaks the protocol, the function throws an
 * error that quotes the line and says how to fix it.
 */
export function protocolReader(
  onEvent: (event: ProgramEvent) => void,
  masked: (line: string) => string = maskLogLine,
): (line: string) => void {
  let count = 0;
  let hasVersion = false;
  return (untrimmed) => {
    count++;
    const line = untrimmed.trim();
    if (line === '') return;
    const refuse = (remedy: string) =>
      new Error(
        `line ${count} of its output is “${toPrintableLine(masked(line)).slice(0, quotedLengthMax)}”. ${remedy}`,
      );
    const value = parsedObject(line);
    if (value === null) throw refuse('Print each event on a line of its own, or print logs to standard error.');
    // Each process of a program may announce the version.
    if (!hasVersion || ('protocol' in value && !('event' in value))) {
      if (value.protocol !== version) throw refuse(`The first line must be {"protocol":${version}}.`);
      hasVersion = true;
      return;
    }
    const { data } = eventLine.safeParse(value);
    if (data === undefined)
      throw refuse(
        `It needs an "event" (${eventLine.shape.event.options.join(', ')}) and an "id" of at most ${idLengthMax} characters.`,
      );
    onEvent(data);
  };
}

/**
 * Like `protocolReader`, but for a user's program, whose output may mix protocol lines with logs or not use the
 * protocol at all. The returned function reports whether a line belongs to the protocol. It throws on a malformed
 * event, because ignoring that event would get the program blamed for omitting it.
 */
export function mixedOutputReader(
  onEvent: (event: ProgramEvent) => void,
  onAnnounced: () => void,
  masked?: (line: string) => string,
): (line: string) => boolean {
  const read = protocolReader(onEvent, masked);
  let isAnnounced = false;
  return (line) => {
    const value = parsedObject(line.trim());
    const names = Object.keys(value ?? {})
      .sort()
      .join();
    const isHeader = value?.protocol === version || (names === 'protocol' && /^\d+$/.test(String(value!.protocol)));
    const isEvent =
      value === null
        ? /^\s*\{\s*"event"/.test(line) || (eventMember.test(line) && line.includes('"id"'))
        : names === 'event,id' || ('id' in value && eventLine.shape.event.safeParse(value.event).success);
    const isOfProtocol = isHeader || (isAnnounced && isEvent);
    read(isOfProtocol ? line : '');
    if (isHeader) onAnnounced();
    isAnnounced ||= isHeader;
    return isOfProtocol;
  };
}

function parsedObject(line: string): Record<string, unknown> | null {
  try {
    return line.startsWith('{') ? (JSON.parse(line, keepIdDigits) as Record<string, unknown>) : null;
  } catch {
    return null; // the caller quotes the line
  }
}

/**
 * A `JSON.parse` reviver that keeps an integer `id` as a string of digits, because a JavaScript number would round a
 * 64-bit id.
 */
function keepIdDigits(key: string, value: unknown, context?: { readonly source?: string }): unknown {
  return key === 'id' && /^-?\d+$/.test(context?.source ?? '') ? context!.source : value;
}
