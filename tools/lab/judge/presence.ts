// Judges messages of one kind by whether they arrived intact.
import type { Judgement } from './account.ts';
import { classify } from './classify.ts';
import { passedIn } from './deadlines.ts';
import { contentsKept } from './history/contents.ts';
import { type SendReceipt, type Violation, type Delivery, keysOf, violationsOf } from './history/ledger.ts';
import type { Wait, BaseReading, GroupEvidence, MasterStanding } from './history/reading.ts';
import { movedMessages } from './invariants/messages.ts';
import type { DeliveryKind, Sighting, Earlier } from './sighting.ts';
import { checksIf } from './checks.ts';

/** A message that was read. One that was found in a log file, or by a stock client, has only its key. */
export type Served = Pick<Delivery, 'key'> & Partial<Delivery>;

export interface PresenceEvidence extends BaseReading {
  readonly type: 'presence';
  readonly kind: DeliveryKind;
  /** A row without an outcome was acknowledged. */
  readonly sent: readonly (SendReceipt | { readonly key: string })[];
  /** Null if nothing could be read. */
  readonly served: readonly Served[] | null;
  readonly wait: Wait;
  /** For messages that keep the queue offset of their acknowledgement: what the broker that was read is. Only `confirmed` proves a loss. */
  readonly standing?: MasterStanding;
  /** Keys that a consumer received. It must have every message that is served, unless one is lost. */
  readonly delivered?: ReadonlySet<string>;
  /** Keys that every replica has in its commit log. */
  readonly logKeys?: ReadonlySet<string>;
  /** Keys that the scenario gives up on purpose. */
  readonly sacrificed?: ReadonlySet<string>;
  /** Only from version 1, which saved the workload's messages already classified. */
  readonly marks?: Pick<Violation, 'id' | 'fields' | 'isOvertaken'>;
  /** Without it, no loss is allowed. */
  readonly group?: GroupEvidence;
}

export type PresenceInput = Omit<PresenceEvidence, 'type' | 'atMs'>;

export function judgePresence(reading: PresenceInput, earlier?: Earlier): Judgement {
  const { kind, sent, served, standing, logKeys, sacrificed, marks } = reading;
  const rows = served ?? [];
  const placed = standing === undefined ? [] : rows;
  const [found, isPassed] = [keysOf(rows), passedIn(placed)];
  const stateOf = (row: (typeof sent)[number]): Sighting['state'] => {
    if (served === null || standing === 'replaced') return 'unread';
    if (found.has(row.key)) return 'found';
    if (sacrificed?.has(row.key)) return 'deleted';
    if (standing === 'listed' || logKeys?.has(row.key)) return 'unserved';
    return marks?.isOvertaken || isPassed(row) ? 'gone' : 'missing';
  };
  const sightings = sent
    .filter((row) => !('outcome' in row) || row.outcome === 'SEND_OK')
    .map(
      (row): Sighting => ({
        key: row.key,
        kind,
        id: marks?.id,
        state: stateOf(row),
        send: 'outcome' in row ? row : undefined,
      }),
    );
  // A consumer skips the messages that reuse the offsets of lost ones, so deliveries count only if none is lost.
  const skipped = sightings.every(({ state }) => state === 'found') ? undeliveredKeys(reading) : new Set<string>();
  const withDelivery = (one: Sighting): Sighting =>
    skipped.has(one.key) ? { key: one.key, kind: 'delivery', state: 'missing' } : one;
  const judgement = classify(sightings.map(withDelivery), { ...reading, fields: marks?.fields }, earlier);
  return {
    ...judgement,
    checked: [...judgement.checked, ...checksIf(reading.delivered !== undefined && rows.length > 0, 'no-skip')],
    violations: [
      ...judgement.violations,
      ...violationsOf(
        'no-skip',
        keyRows(skipped.difference(keysOf(sightings))),
        'readable messages without an acknowledgement were not delivered',
      ),
      ...movedMessages(
        sent.filter((row) => 'outcome' in row),
        placed,
      ),
      ...contentsKept(sent, rows),
    ],
  };
}

export function undeliveredKeys({ served, delivered }: Pick<PresenceInput, 'served' | 'delivered'>): Set<string> {
  return delivered === undefined ? new Set() : keysOf(served ?? []).difference(delivered);
}

/** The rows of messages of which only the keys are known. */
export function keyRows(keys: Iterable<string>): { readonly key: string }[] {
  return Array.from(keys, (key) => ({ key }));
}
