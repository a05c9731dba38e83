import { errorText } from '../../../../reference-impl/base/errors.ts';
import type { Operator } from '../../../../reference-impl/client/operator.ts';
import { refusalCode } from '../../../../reference-impl/client/refused.ts';
import { ignoreUnlessLabBug } from '../../../base/errors.ts';
import type { MessageFollowUp } from '../../judge/history/ledger.ts';
import type { SendRequestResult, SendSpec } from '../sender.ts';
import type { WriteKind } from './write-kind.ts';

/** A kind of write that refers to an earlier message. */
export interface FollowUpKind extends WriteKind {
  /** Why it need not end as a plain send does when that is refused or times out. */
  readonly exception: string;
  /** Sends a message to refer to, and makes the request. */
  tryOn(broker: WritableBroker): Promise<FollowUpRow>;
}

/** A master that acknowledges sends to the first queue of a topic. */
export interface WritableBroker {
  readonly operator: Operator;
  readonly brokerName: string;
  readonly address: string;
  readonly topic: string;
  /** Throws unless the message is acknowledged. */
  send(details: Pick<SendSpec, 'properties' | 'decision'>): Promise<SendRequestResult>;
}

export interface FollowUpRow extends MessageFollowUp {
  readonly outcome: 'SEND_OK' | 'refused' | 'unknown';
  /** Why the request has not succeeded. */
  readonly remark?: string;
}

/** Makes a request, and returns the row that says how it ended. */
export async function followUp(
  about: Omit<MessageFollowUp, 'atMs' | 'outcome'>,
  request: () => Promise<unknown>,
): Promise<FollowUpRow> {
  try {
    await request();
    return { ...about, outcome: 'SEND_OK', atMs: Date.now() };
  } catch (thrown) {
    ignoreUnlessLabBug(thrown);
    const outcome = refusalCode(thrown) === null ? 'unknown' : 'refused';
    return { ...about, outcome, remark: errorText(thrown), atMs: Date.now() };
  }
}
