import { PropertyName } from '../../../../reference-impl/message/properties.ts';
import { type SendOrder, timerHold } from '../../traffic/sender.ts';

const half = { [PropertyName.TRAN_MSG]: 'true', [PropertyName.PGROUP]: 'PG_direct' };

/** A tagged message has at least this many bytes of properties, so that a slow link takes a while to copy them. */
export const taggedPropertyBytes = 16_000;
const notes = Object.fromEntries(
  Array.from({ length: taggedPropertyBytes / 1000 }, (_, i) => [`note${i}`, 'x'.repeat(1000)]),
);

/** The properties of each kind of direct message, and the kind of its send. */
export const directKinds = {
  ordinary: { sentAs: 'ordinary', properties: {} },
  batch: { sentAs: 'ordinary', properties: {} },
  ordered: { sentAs: 'ordinary', properties: { __SHARDINGKEY: 'direct' } },
  /** Read with a subscription to its tag. */
  tagged: { sentAs: 'ordinary', properties: notes },
  delayed: { sentAs: 'delayed', properties: { [PropertyName.DELAY]: '2' } },
  timer: { sentAs: 'timer', properties: {} },
  transactional: { sentAs: 'transactional', properties: half },
  /** Committed only when a broker checks the transaction. */
  'undecided transactional': { sentAs: 'transactional', properties: half },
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
  const { sentAs, properties } = directKinds[kind];
  return {
    keys: messages.map(({ key }) => key),
    isBatch: kind === 'batch',
    bodyBytes: 100,
    properties: kind === 'timer' ? timerHold(dueMs!).properties : properties,
    decision: sentAs === 'transactional' ? 'COMMIT_MESSAGE' : undefined,
  };
}
