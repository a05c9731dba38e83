import type { LossTrait } from '../../base/failure.ts';
import type { LossKind } from './checks.ts';
import type { SendReceipt, ServedMessage } from './history/ledger.ts';
import type { LossEvent } from './account.ts';

/** How a message reaches its consumer, which decides the check that reports its loss. */
export type DeliveryKind = Exclude<LossKind, 'queue' | 'unconfirmed'>;

/** The state of one acknowledged message, according to one check. */
export interface MessageStatus {
  readonly key: string;
  readonly kind: DeliveryKind;
  /**
   * The message's state.
   *
   * - `unread`: the check could not determine it.
   * - `missing`: it may still arrive before the deadline.
   * - `gone`: it will never arrive, because a later message has overtaken it.
   * - `unserved`: it is missing, but no deadline can prove its loss, because a commit log has it or the master is
   *   uncertain.
   */
  readonly state: 'found' | 'deleted' | 'unread' | 'missing' | 'gone' | 'unserved';
  /** The send that produced the message. If absent, the message's loss is never allowed. */
  readonly send?: SendReceipt;
  /**
   * True if no truncation or power loss has removed the message from the master's log, so that its loss cannot be
   * allowed. A consumer may have received a message for which this is false.
   */
  readonly isIntact?: boolean;
  /**
   * True for a retry, which shares its key with the original message. Finding that key in an earlier check does not
   * show that the retry survived.
   */
  readonly isCopy?: boolean;
  /** The event whose allowed loss left the consumer's offset beyond this message, so that the consumer skipped it. */
  readonly skippedBy?: LossEvent;
  readonly traits?: readonly LossTrait[];
  /** The `id` for the violation that reports this message, if known issues need an id to match it. */
  readonly id?: string;
}

/** What the judge knows from the earlier readings of a history. */
export interface EarlierFindings {
  /** The keys of messages that were already reported, and must not be reported again. */
  readonly reported: ReadonlySet<string>;
  /** True if a protected message was missing earlier, so that the history has already failed. */
  readonly hasLoss: boolean;
  /** When a confirmed master last served each message. */
  readonly foundMs: ReadonlyMap<string, number>;
  /**
   * The record with which each message of continuing traffic was first found. Its commit log offset determines when the
   * message may expire.
   */
  readonly places: ReadonlyMap<string, ServedMessage>;
}

export const noEarlierFindings: EarlierFindings = {
  reported: new Set(),
  hasLoss: false,
  foundMs: new Map(),
  places: new Map(),
};
