// Judges the test of one feature of Apache's clients, which `clients` runs.
import { absentKeys } from './account.ts';
import { keysOf, repeatedRows } from './history/ledger.ts';
import { arrivalEvidence } from './history/messages-reading.ts';
import { judgeMessages } from './messages/messages.ts';

export interface FeatureEvent {
  /**
   * What happened to the message. `withdrawn`: it was rolled back, recalled or filtered out. `failed`: its send failed
   * and is retried. `mistake`: the client saw wrong behaviour.
   */
  readonly event: 'acknowledged' | 'withdrawn' | 'failed' | 'delivered' | 'mistake';
  readonly key: string;
  readonly text?: string;
}

export interface FeatureVerdict {
  readonly works: boolean;
  readonly missing: ReadonlySet<string>;
  readonly repeated: ReadonlySet<string>;
  readonly unwanted: ReadonlySet<string>;
}

/**
 * Decides from a test's events whether a client feature works.
 * @param mayRepeat whether duplicates are allowed, as they are after a failover
 */
export function judgeFeature(events: readonly FeatureEvent[], mayRepeat: boolean): FeatureVerdict {
  const {
    acknowledged = [],
    withdrawn = [],
    failed = [],
    delivered = [],
    mistake = [],
  } = Object.groupBy(events, ({ event }) => event);
  const missing = absentKeys(judgeMessages({ ...arrivalEvidence(acknowledged, delivered), wait: 'full' }));
  // A failed send may have been stored, so its retry may cause a duplicate.
  const repeated = keysOf(repeatedRows(delivered)).difference(keysOf(failed));
  const unwanted = keysOf(withdrawn).intersection(keysOf(delivered));
  const works = missing.size + unwanted.size + mistake.length === 0 && (mayRepeat || repeated.size === 0);
  return { works, missing, repeated, unwanted };
}
