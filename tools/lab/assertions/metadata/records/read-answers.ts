import { parseFastjson } from '../../../../../reference-impl/base/fastjson.ts';
import type { Operator } from '../../../../../reference-impl/client/operator.ts';
import { expectSuccess } from '../../../../../reference-impl/client/refused.ts';
import { RequestCode, ResponseCode } from '../../../../../reference-impl/remoting/codes.ts';
import type { Answers } from '../../../judge/answers.ts';

/** A read request about a record. */
export interface Read {
  readonly request: keyof typeof RequestCode;
  readonly fields?: Readonly<Record<string, string>>;
  /** For a response that also has other records: matches the paths of this one. */
  readonly only?: RegExp;
  /** Default: JSON. */
  readonly decode?: (body: Buffer) => unknown;
}

/** Something that a server stores, with every request that reports it. */
export interface StoredRecord {
  /** The record in words, such as `the topic Orders`. */
  readonly what: string;
  readonly reads: readonly Read[];
}

/** Matches the paths that have this topic or group as a key, or in a key such as `topic@group`. */
export const naming = (name: string): RegExp => new RegExp(`[/@]${name}([/@]|$)`);

/** The codes with which a server says that it has no such record. Early 5.x releases use SYSTEM_ERROR for that. */
const absent: ReadonlySet<number> = new Set([
  ResponseCode.REQUEST_CODE_NOT_SUPPORTED,
  ResponseCode.TOPIC_NOT_EXIST,
  ResponseCode.SUBSCRIPTION_GROUP_NOT_EXIST,
  ResponseCode.QUERY_NOT_FOUND,
  ResponseCode.SYSTEM_ERROR,
]);

type Value = [path: string, value: string];

/** One look at a server. A table that has several records is requested only once. */
export class AnswerReader {
  readonly #operator: Operator;
  readonly #address: string;
  readonly #responses = new Map<string, Promise<Value[]>>();

  constructor(operator: Operator, address: string) {
    this.#operator = operator;
    this.#address = address;
  }

  async read({ reads }: StoredRecord): Promise<Answers> {
    const values = reads.map(async (read) => {
      const key = JSON.stringify([read.request, read.fields]);
      if (!this.#responses.has(key)) this.#responses.set(key, this.#ask(read));
      return (await this.#responses.get(key)!).filter(([path]) => read.only?.test(path) ?? true);
    });
    return Object.fromEntries((await Promise.all(values)).flat());
  }

  async #ask({ request, fields, decode = parseJson }: Read): Promise<Value[]> {
    const code = RequestCode[request];
    const response = await this.#operator.ask(this.#address, { code, extFields: fields });
    if (absent.has(response.code)) return [];
    expectSuccess(this.#address, code, response);
    const { extFields, body } = response;
    return [...valuesOf(request, extFields), ...valuesOf(request, body?.length ? decode(body) : null)];
  }
}

const parseJson = (body: Buffer): unknown => parseFastjson(body.toString());

function valuesOf(path: string, value: unknown): Value[] {
  if (value === null || value === undefined) return [];
  if (typeof value !== 'object') return [[path, (value as string | number | bigint | boolean).toString()]];
  // Lists of names come from hash sets, and so have no order.
  if (Array.isArray(value) && value.every((item) => typeof item === 'string'))
    return value.map((name) => [`${path}/${name}`, 'listed']);
  return Object.entries(value).flatMap(([key, inner]) => valuesOf(`${path}/${key}`, inner));
}
