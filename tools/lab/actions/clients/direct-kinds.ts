import { PropertyName } from '../../../../reference-impl/message/properties.ts';
import { type SendOrder, timerHold } from '../../traffic/sender.ts';

const half = { [PropertyName.TRAN_MSG]: 'true', [PropertyName.PGROUP]: 'PG_direct' };

/** A tagged message has at least this many bytes of properties, so that a slow link takes a while to copy them. */
export const taggedPropertyBytes = 16_000;
const notes = Object.fromEntries(
  Array.from({ length: taggedPropertyBytes / 1000 }, (_, i) => [`note${i}`, 'x'.repeat(1000)]),
);

/** The properties of each kind of direct message, and the check that reports its loss. */
export const directKinds = {
  ordinary: { check: 'message', properties: {} },
  batch: { check: 'message', properties: {} },
  ordered: { check: 'message', properties: { __SHARDINGKEY: 'direct' } },
  /** Read with a subscription to its tag. */
  tagged: { check: 'message', properties: notes },
  delayed: { check: 'timer', properties: { [PropertyName.DELAY]: '2' } },
  timer: { check: 'timer', properties: {} },
  transactional: { check: 'transaction', properties: half },
  /** Committed only when a broker checks the transaction. */
  'undecided transactional': { check: 'transaction', properties: half },
} as const;

export type DirectKind = keyof typeof directKinds;

export interface DirectMessage {
  readonly key: string;
  readonly kind: DirectKind;
  readonly dueMs: number | null;
}

/** The request for one message, or for those of a batch. */
export function orderOf(messages: readonly DirectMessage[]): Omit<SendOrder, 'to'> {
  const { kind, dueMs } = messages[0]!;
  const { check, properties } = directKinds[kind];
  return {
    keys: messages.map(({ key }) => key),
    isBatch: kind === 'batch',
    bodyBytes: 100,
    properties: kind === 'timer' ? timerHold(dueMs!).properties : properties,
    decision: check === 'transaction' ? 'COMMIT_MESSAGE' : undefined,
  };
}
