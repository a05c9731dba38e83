import type { LossTrait } from '../../base/failure.ts';
import type { LossKind } from './checks.ts';
import type { SendReceipt, Served } from './history/ledger.ts';
import type { LossEvent } from './account.ts';

/** How a message reaches its consumer, which decides the check that reports its loss. */
export type DeliveryKind = Exclude<LossKind, 'queue' | 'unconfirmed'>;

/** What a reading shows of one acknowledged message. */
export interface MessageStatus {
  readonly key: string;
  readonly kind: DeliveryKind;
  /**
   * `unread`: the reading cannot tell. `missing`: it may arrive until the deadline. `gone`: it never will, because a later message has
   * passed it. `unserved`: it is missing, but no deadline can prove its loss, because a log has it or the master is in
   * doubt.
   */
  readonly state: 'found' | 'deleted' | 'unread' | 'missing' | 'gone' | 'unserved';
  /** Without it, no loss is allowed. */
  readonly send?: SendReceipt;
  /**
   * No truncation or power loss has taken it from the master's log, so no allowance covers it. A consumer can have got
   * one that is not.
   */
  readonly isIntact?: boolean;
  /**
   * It shares its key with the message that it repeats, so a reading that found that key does not show that it
   * survived.
   */
  readonly isCopy?: boolean;
  /** An allowed loss had put its consumer beyond its offset. */
  readonly skippedBy?: LossEvent;
  readonly traits?: readonly LossTrait[];
  /** The `id` of its violation, where known issues need one. */
  readonly id?: string;
}

/** What the judge knows from the earlier readings of a history. */
export interface Earlier {
  /** Keys that are not reported again. */
  readonly reported: ReadonlySet<string>;
  /** A protected message was missing, so the history has failed already. */
  readonly hasLoss: boolean;
  /** When a confirmed master last served each message. */
  readonly foundMs: ReadonlyMap<string, number>;
  /** Where each message of continuing traffic was first found in the commit log, which tells when it may expire. */
  readonly places: ReadonlyMap<string, Served>;
}

export const nothingEarlier: Earlier = { reported: new Set(), hasLoss: false, foundMs: new Map(), places: new Map() };
