import { offsetMsgId } from '../../message/ids.ts';
import { writeFastjson } from '../../base/fastjson-writer.ts';
import { writeQuoted } from '../../remoting/json-header.ts';
import { PreencodedText, writeHex32, writeInteger } from '../../remoting/text-writer.ts';
import type { ExtFields, JsonFieldsWriter, ResponseInit } from '../../remoting/types.ts';
import type { PendingSend } from './pending-sends.ts';

const quote = 0x22;
const closeBrace = 0x7d;
/** An upper bound on the bytes for numbers, field names and punctuation. */
const variableBytesMax = 128;
/** The most bytes that one escaped character needs. */
const characterBytesMax = 6;

/** The pre-encoded constant parts of a send response. */
export class SendResponseTemplate {
  readonly hostHex: string;
  /** The ext fields TRACE_ON and MSG_REGION, which every send response has. */
  readonly region: ExtFields;
  readonly queueId = new PreencodedText('{"queueId":"');
  readonly middle: PreencodedText;
  readonly queueOffset = new PreencodedText('","queueOffset":"');
  readonly transactionId = new PreencodedText('","transactionId":');

  /** @param hostHex the store host, as encoded by `hostHex` */
  constructor(hostHex: string, region: ExtFields) {
    this.hostHex = hostHex;
    this.region = region;
    const middle = Buffer.from(`",${writeFastjson(region).slice(1, -1)},"msgId":"${hostHex}`);
    this.middle = new PreencodedText(middle.toString('latin1'));
  }
}

/**
 * The response to a send. `jsonFields` writes the fields of a JSON header straight into the frame, and `extFields`
 * provides the same fields to other code. Both are getters, so that they are left out when the response is copied with
 * spread syntax, as the code for static topics does.
 */
export class SendResponse implements ResponseInit, JsonFieldsWriter {
  readonly code: number;
  readonly #texts: SendResponseTemplate;
  readonly #waiting: PendingSend;

  constructor(texts: SendResponseTemplate, waiting: PendingSend, code: number) {
    this.code = code;
    this.#texts = texts;
    this.#waiting = waiting;
  }

  /** The fast way to write the header's fields. Null for batches and timer messages, which are rare. */
  get jsonFields(): JsonFieldsWriter | null {
    const { physicalOffsets, recallHandle, batchUniqId } = this.#waiting;
    return physicalOffsets === null && recallHandle === null && !batchUniqId ? this : null;
  }

  get bytesMax(): number {
    const { transactionId } = this.#waiting;
    return variableBytesMax + this.#texts.middle.length + characterBytesMax * (transactionId?.length ?? 0);
  }

  writeJson(out: Buffer, view: DataView, offset: number): number {
    const texts = this.#texts;
    const { queueId, physicalOffset, queueOffset, transactionId } = this.#waiting;
    let at = writeInteger(out, queueId, texts.queueId.write(view, offset));
    at = texts.middle.write(view, at);
    at = writeHex32(out, Math.floor(physicalOffset / 4294967296), at);
    at = writeHex32(out, physicalOffset | 0, at);
    at = writeInteger(out, queueOffset, texts.queueOffset.write(view, at));
    if (transactionId === null) out[at++] = quote;
    else at = writeQuoted(out, transactionId, texts.transactionId.write(view, at));
    out[at] = closeBrace;
    return at + 1;
  }

  get extFields(): ExtFields {
    const { queueId, physicalOffset, physicalOffsets, queueOffset, transactionId, recallHandle, batchUniqId } =
      this.#waiting;
    const { hostHex, region } = this.#texts;
    const extFields: ExtFields = {
      queueId: String(queueId),
      ...region,
      msgId: (physicalOffsets ?? [physicalOffset]).map((offset) => offsetMsgId(hostHex, offset)).join(','),
      queueOffset: String(queueOffset),
    };
    if (transactionId !== null) extFields.transactionId = transactionId;
    if (recallHandle !== null) extFields.recallHandle = recallHandle;
    if (batchUniqId) extFields.batchUniqId = batchUniqId;
    return extFields;
  }
}
