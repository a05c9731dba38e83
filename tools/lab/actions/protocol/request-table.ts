// A scenario's table of requests, each with the response that it must get:
//   | request        | code    | with                    | response  |
//   | every request  |         | topic: Orders           |           |
//   | GET_MAX_OFFSET | SUCCESS | queueId: 0              | offset: 0 |
//   | GET_MAX_OFFSET | refused | queueId: 0, topic: null |           |
import { z } from 'zod';
import { RequestCode, ResponseCode } from '../../../../reference-impl/remoting/codes.ts';
import type { RequestInit } from '../../../../reference-impl/remoting/types.ts';
import { SetupError } from '../../../base/errors.ts';
import { parseYaml } from '../../../base/input/yaml-file.ts';
import { didYouMean } from '../../../base/text/nearest.ts';

export interface Exchange {
  /** Counted from 1, below the headings. */
  readonly row: number;
  readonly name: string;
  readonly request: RequestInit;
  /** Releases disagree on the code of many a refusal, so `refused` stands for any but SUCCESS. */
  readonly code: number | 'refused';
  /** Fields that the response's header or body must have. Null means that a field is absent. */
  readonly response: Readonly<Record<string, unknown>>;
}

const headings = ['request', 'code', 'with', 'response'];
const sharedRow = 'every request';

const headerValue = z.union([z.string(), z.number(), z.boolean(), z.null()]);
const requestFields = z.object({ body: z.json().optional() }).catchall(headerValue);
const responseFields = z.record(z.string(), z.json());

/** Throws `SetupError`, which names the row. */
export function readRequestTable([first = [], ...rows]: readonly (readonly string[])[]): Exchange[] {
  if (first.join() !== headings.join()) throw new SetupError(`The table needs the headings ${headings.join(', ')}.`);
  const exchanges: Exchange[] = [];
  let shared = {};
  for (const [i, [name = '', code = '', fields = '', response = '']] of rows.entries()) {
    const row = i + 1;
    const given = parseYaml(`{${fields}}`, requestFields, `Row ${row}, with`);
    if (name === sharedRow) {
      shared = given;
      continue;
    }
    exchanges.push({
      row,
      name,
      request: requestOf(codeNamed(name, RequestCode, row), { ...shared, ...given }),
      code: code === 'refused' ? code : codeNamed(code, ResponseCode, row),
      response: parseYaml(`{${response}}`, responseFields, `Row ${row}, response`),
    });
  }
  if (exchanges.length === 0) throw new SetupError('The table has no request.');
  return exchanges;
}

/** Says what is wrong with a step's table, or returns null. */
export function requestTableMistake(table: readonly (readonly string[])[]): string | null {
  try {
    readRequestTable(table);
    return null;
  } catch (thrown) {
    if (thrown instanceof SetupError) return thrown.message;
    throw thrown;
  }
}

function requestOf(code: number, { body = null, ...header }: Readonly<Record<string, unknown>>): RequestInit {
  const present = Object.entries(header).filter(([, value]) => value !== null);
  const extFields = Object.fromEntries(present.map(([key, value]) => [key, String(value)]));
  if (body === null) return { code, extFields };
  return { code, extFields, body: Buffer.from(typeof body === 'string' ? body : JSON.stringify(body)) };
}

function codeNamed(name: string, codes: Readonly<Record<string, number>>, row: number): number {
  if (Object.hasOwn(codes, name)) return codes[name]!;
  throw new SetupError(`Row ${row}: RocketMQ has no code "${name}".${didYouMean(name, Object.keys(codes))}`);
}
