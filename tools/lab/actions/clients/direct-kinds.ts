import { PropertyName } from '../../../../reference-impl/message/properties.ts';
import { type SendSpec, delayByTimer } from '../../traffic/sender.ts';

const half = { [PropertyName.TRAN_MSG]: 'true', [PropertyName.PGROUP]: 'PG_direct' };

/** A tagged message has at least this many bytes of properties, so that a slow link takes a while to copy them. */
export const taggedPropertyBytes = 16_000;
const notes = Object.fromEntries(
  Array.from({ length: taggedPropertyBytes / 1000 }, (_, i) => [`note${i}`, 'x'.repeat(1000)]),
);

/**
 * For each kind of message that a scenario can send directly to a broker: its properties, and the kind under which its
 * send is recorded.
 */
export const directMessageKinds = {
  ordinary: { sentAs: 'ordinary', properties: {} },
  batch: { sentAs: 'ordinary', properties: {} },
  ordered: { sentAs: 'ordinary', properties: { __SHARDINGKEY: 'direct' } },
  /** A message that is read with a subscription to its tag. */
  tagged: { sentAs: 'ordinary', properties: notes },
  delayed: { sentAs: 'delayed', properties: { [PropertyName.DELAY]: '2' } },
  timer: { sentAs: 'timer', properties: {} },
  transactional: { sentAs: 'transactional', properties: half },
  /** A transactional message that is committed only when a broker checks the transaction. */
  'undecided transactional': { sentAs: 'transactional', properties: half },
} as const;

export type DirectMessageKind = keyof typeof directMessageKinds;

export interface DirectMessage {
  readonly key: string;
  readonly kind: DirectMessageKind;
  readonly dueMs: number | null;
}

/** Builds the send request for one message, or for the messages of a batch. */
export function directSendRequest(messages: readonly DirectMessage[]): Omit<SendSpec, 'to'> {
  const { kind, dueMs } = messages[0]!;
  const { sentAs, properties } = directMessageKinds[kind];
  return {
    keys: messages.map(({ key }) => key),
    isBatch: kind === 'batch',
    bodyBytes: 100,
    properties: kind === 'timer' ? delayByTimer(dueMs!).properties : properties,
    decision: sentAs === 'transactional' ? 'COMMIT_MESSAGE' : undefined,
  };
}
