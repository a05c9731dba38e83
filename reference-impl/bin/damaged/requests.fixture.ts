import { globSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import type { Random } from '../../base/random.ts';
import { encodeFrame } from '../../remoting/frame-writer.ts';
import { decodeSingleFrame, isFrame, readGolden } from '../../remoting/golden.ts';
import { signedFields } from '../../remoting/signing.ts';
import { type Account, type ExtFields, type RemotingCommand, SerializeType } from '../../remoting/types.ts';

const recordings = '{client/!(topicQueue*),remoting/*,pop/*,pending/exchanges*,filter/exch*}.json';
const flagResponse = 1;
const flagOneway = 2;

/** The Super user that signs half of the requests. */
export const fuzzingAccount: Account = { accessKey: 'tester1', secretKey: 'secret of tester1' };

/** All requests recorded from Apache clients, tools and servers, by request code. */
export function recordedRequests(): ReadonlyMap<number, readonly RemotingCommand[]> {
  const byCode = new Map<number, RemotingCommand[]>();
  for (const request of [...frames(), ...requestsToControllers()]) {
    const same = byCode.get(request.code);
    if (same === undefined) byCode.set(request.code, [request]);
    else same.push(request);
  }
  return byCode;
}

function* frames(): Generator<RemotingCommand> {
  const golden = fileURLToPath(new URL('../../../golden', import.meta.url));
  for (const file of globSync(recordings, { cwd: golden })) {
    const entries: unknown = readGolden(file);
    if (!Array.isArray(entries)) continue;
    for (const { hex } of entries as { hex?: string }[]) {
      const bytes = Buffer.from(hex ?? '', 'hex');
      const request = isFrame(bytes) ? tryDecode(bytes) : null;
      if (request !== null && (request.flag & flagResponse) === 0) yield request;
    }
  }
}

interface RecordedHeader {
  readonly kind: string;
  readonly header: Pick<RemotingCommand, 'code' | 'extFields'>;
  readonly body: string | null;
}

function* requestsToControllers(): Generator<RemotingCommand> {
  const basis = { language: 0, version: 0, opaque: 0, flag: 0, remark: null, serializeType: SerializeType.JSON };
  for (const { kind, header, body } of readGolden('controller/requests.json') as unknown as RecordedHeader[]) {
    const { code, extFields } = header;
    if (kind === 'request') yield { ...basis, code, extFields, body: body === null ? null : Buffer.from(body) };
  }
}

/** Returns null for a malformed frame, which some recordings contain. */
function tryDecode(bytes: Buffer): RemotingCommand | null {
  try {
    return decodeSingleFrame(bytes);
  } catch {
    return null;
  }
}

const oddValues = [
  '',
  ' ',
  '-1',
  '0',
  '1.5',
  '2147483648',
  '9223372036854775807',
  'true',
  'null',
  '{}',
  '%RETRY%',
  '../x',
  'a/b',
  'ü\u0000\u0001\u0002',
  'x'.repeat(300),
];

export class RequestFuzzer {
  readonly #random: Random;
  readonly #requests: readonly (readonly RemotingCommand[])[];

  constructor(random: Random, requests: ReadonlyMap<number, readonly RemotingCommand[]>) {
    this.#random = random;
    this.#requests = [...requests.values()];
  }

  /** A well-formed frame with mutated fields and body, signed if an account is given. */
  oddRequest(opaque: number, account: Account | null): Buffer {
    const request = this.#pick(this.#pick(this.#requests));
    const extFields = this.#oddFields(request.extFields);
    const body = this.#oddBody(request.body);
    return encodeFrame({
      ...request,
      opaque,
      flag: this.#random.int(20) === 0 ? flagOneway : 0,
      extFields: account === null ? extFields : signedFields(extFields, body, account),
      body,
      serializeType: this.#random.int(2) === 0 ? SerializeType.JSON : SerializeType.ROCKETMQ,
    });
  }

  brokenBytes(frame: Buffer): Buffer {
    const at = this.#random.int(frame.length);
    const length = this.#random.int(8);
    switch (this.#random.int(4)) {
      case 0:
        return frame.subarray(0, at);
      case 1:
        return Buffer.concat([frame.subarray(0, at), frame.subarray(at + length)]);
      case 2:
        return Buffer.concat([frame.subarray(0, at + length), frame.subarray(at)]);
      default: {
        const changed = Buffer.from(frame);
        for (let i = 0; i <= length; i++)
          changed[this.#random.int(i < 4 ? 16 : frame.length) % frame.length]! ^= 1 << this.#random.int(8);
        return changed;
      }
    }
  }

  #oddFields(fields: ExtFields | null): ExtFields {
    const odd: ExtFields = { ...fields };
    const names = Object.keys(odd);
    if (names.length === 0) return odd;
    for (let changes = this.#random.int(3); changes > 0; changes--) {
      const name = this.#pick(names);
      if (this.#random.int(3) === 0) delete odd[name];
      else odd[name] = this.#random.int(4) === 0 ? (odd[this.#pick(names)] ?? '') : this.#pick(oddValues);
    }
    return odd;
  }

  #oddBody(body: Buffer | null): Buffer | null {
    if (body === null || this.#random.int(2) === 0) return body;
    if (this.#random.int(8) === 0) return null;
    return this.brokenBytes(body);
  }

  #pick<T>(from: readonly T[]): T {
    return from[this.#random.int(from.length)]!;
  }
}
