// Judges the contents, places and order of a ledger's messages across several groups. A `presence` reading accounts for the missing ones.
import type { BaseReading, GroupEvidence } from './history/reading.ts';
import type { Judgement } from './account.ts';
import { type MessageEvidence, checkHistory, checksWithEvidence } from './invariants/checker.ts';
import { keysOf, repeatedRows } from './history/ledger.ts';
import { uniquePlaces } from './invariants/messages.ts';
import { withOrigins } from './origins.ts';

export interface LedgerReading extends BaseReading {
  readonly type: 'ledger';
  readonly messages: MessageEvidence;
  readonly group: GroupEvidence;
}

export function judgeLedger({ messages, group }: LedgerReading): Judgement {
  return {
    fates: new Map(),
    violations: checkHistory(messages).violations.map((one) => withOrigins(one, messages.attempts, group)),
    checked: checksWithEvidence(messages),
    duplicates: keysOf(repeatedRows(uniquePlaces(messages.readable))),
  };
}
