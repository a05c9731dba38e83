// Version 1 of the protocol between the lab and a client program, a user's or a stock one. `docs/programs.md` specifies it.
//
//   {"protocol":1}
//   {"event":"sent","id":"order-1"}            also: acknowledged, failed, processed
import { z } from 'zod';
import type { Account } from '../../../reference-impl/remoting/types.ts';
import { quotableLine } from '../../base/secrets.ts';
import { oneLine } from '../../base/text/one-line.ts';
import { signingEnvironment } from './signing.ts';

const version = 1;
const idLengthMax = 256;
const quotedLengthMax = 200;

const eventLine = z.looseObject({
  event: z.enum(['sent', 'acknowledged', 'failed', 'processed']),
  id: z.union([z.string().min(1).max(idLengthMax), z.int().transform(String)]),
});

export type ProgramEvent = z.output<typeof eventLine>;

export interface ProgramSetup {
  /** Separated by semicolons. */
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
    // Override NAMESRV_ADDR: stock clients read it, and the user's shell may have set it to a production cluster.
    NAMESRV_ADDR: namesrvAddr,
    ...(endpoint === undefined ? {} : { SWITCHLAB_ENDPOINT: endpoint }),
    SWITCHLAB_TOPIC: topic,
    SWITCHLAB_GROUP: group,
    ...signingEnvironment(account),
  };
}

/** Returns a reader for the lines of one program. It throws, with the line and the remedy, if the program breaks the protocol. */
export function protocolReader(
  onEvent: (event: ProgramEvent) => void,
  masked: (line: string) => string = quotableLine,
): (line: string) => void {
  let count = 0;
  let hasVersion = false;
  return (untrimmed) => {
    count++;
    const line = untrimmed.trim();
    if (line === '') return;
    const refuse = (remedy: string) =>
      new Error(`line ${count} of its output is “${oneLine(masked(line)).slice(0, quotedLengthMax)}”. ${remedy}`);
    const value = parsedObject(line);
    if (value === null) throw refuse('Print only the JSON lines of the protocol there, and logs to standard error.');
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

function parsedObject(line: string): Record<string, unknown> | null {
  try {
    return line.startsWith('{') ? (JSON.parse(line, withExactId) as Record<string, unknown>) : null;
  } catch {
    return null; // the caller quotes the line
  }
}

/** Keeps the digits of a 64-bit id, which a JavaScript number would round. */
function withExactId(key: string, value: unknown, context?: { readonly source?: string }): unknown {
  return key === 'id' && /^-?\d+$/.test(context?.source ?? '') ? context!.source : value;
}
