// Classifies each acknowledged message as found, lost, allowed, deleted or unchecked. Every reported loss is derived
// from these classes, so the counts and the violations cannot disagree.
import type { FailureFields } from '../../base/failure.ts';
import type { MessageFate, Judgement } from './account.ts';
import { LossAllowances } from './allowance.ts';
import { type Violation, countedViolation, keysOf, type SendReceipt, repeatedRows } from './history/ledger.ts';
import type { WaitOutcome, GroupEvidence } from './history/reading.ts';
import { lossTraits } from './loss-traits.ts';
import { withLossContext, withMessageOrigins } from './origins.ts';
import { type MessageStatus, noEarlierFindings } from './message-status.ts';

const losses = {
  message: { check: 'no-acknowledged-loss', what: 'acknowledged messages are lost' },
  timer: { check: 'timer-delivered', what: 'acknowledged timer or delayed messages were not delivered' },
  transaction: { check: 'committed-delivered', what: 'committed messages are missing' },
  pop: { check: 'pop-delivered', what: 'messages were never processed by the POP consumer' },
  retry: { check: 'retry-delivered', what: 'accepted retries were not delivered' },
  scheduled: { check: 'waiting', id: 'undelivered', what: 'scheduled messages are not delivered' },
  delivery: { check: 'no-skip', what: 'readable messages were not delivered' },
} as const;

interface Circumstances {
  readonly group?: GroupEvidence;
  readonly wait: WaitOutcome;
  readonly fields?: FailureFields;
}

export function classifyMessages(
  statuses: readonly MessageStatus[],
  { group, wait, fields }: Circumstances,
  { reported, foundMs } = noEarlierFindings,
): Judgement {
  const survivors = survivorsAmong(statuses);
  const [allowances, underLoad] =
    group === undefined
      ? []
      : [new LossAllowances(group, 1, survivors), new LossAllowances(group, group.stretch, survivors)];
  const keptUntilMs = ({ key, isIntact, isCopy }: MessageStatus) => {
    if (isIntact) return Infinity;
    return isCopy ? -Infinity : (foundMs.get(key) ?? -Infinity);
  };
  const fates = new Map<string, MessageFate>();
  const absent: MessageStatus[] = [];
  const awaited: string[] = [];
  const settles: string[] = [];
  for (const status of statuses) {
    const { key, state, send, skippedBy } = status;
    fates.set(key, { class: state === 'found' || state === 'deleted' ? state : 'unchecked' });
    if (state === 'unread') awaited.push(key);
    if (state === 'found' || state === 'deleted' || state === 'unread' || reported.has(key)) continue;
    const allowedBy = (some?: LossAllowances) => send && some?.fateOf(send, keptUntilMs(status));
    const allowed: MessageFate | undefined = skippedBy ? { class: 'allowed', by: skippedBy } : allowedBy(allowances);
    if (allowed === undefined && state !== 'gone') awaited.push(key);
    if (allowed === undefined && state === 'missing' && wait === 'none') continue;
    settles.push(key);
    if (allowed !== undefined) {
      fates.set(key, allowed);
      continue;
    }
    absent.push(status);
    // If a slow machine could explain the loss, the message stays `unchecked`. Load can make a loss uncertain, but
    // never allowed.
    if ((state === 'gone' || (state === 'missing' && wait === 'full')) && !allowedBy(underLoad))
      fates.set(key, { class: 'lost' });
  }
  const isLost = ({ key }: MessageStatus) => fates.get(key)!.class === 'lost';
  const groups = Map.groupBy(
    absent.sort((a, b) => Number(isLost(b)) - Number(isLost(a))),
    (status) => [status.kind, status.id, isLost(status)].join(),
  );
  const violations = Array.from(groups.values(), (same) => {
    const violation = lossViolation(same, isLost(same[0]!), fields);
    const sends = same.flatMap(({ send }) => send ?? []);
    if (group === undefined || sends.length < same.length) return violation;
    return withLossContext(
      withMessageOrigins(violation, sends, group, lossTraits(same, survivors, group, keptUntilMs)),
      sends,
      group,
    );
  });
  const decided = statuses.filter(({ key }) => !['unchecked', 'deleted'].includes(fates.get(key)!.class));
  const checked = Array.from(new Set(decided.map(({ kind }) => kind)), (kind) => losses[kind].check);
  return { fates, violations, checked, awaited, settles };
}

/**
 * Returns the sends whose messages were found. A message that was acknowledged twice is left out, because either of its
 * copies may have been lost.
 */
function survivorsAmong(statuses: readonly MessageStatus[]): SendReceipt[] {
  if (statuses.every(({ state }) => state === 'found' || state === 'deleted')) return [];
  const repeated = keysOf(repeatedRows(statuses));
  return statuses.flatMap(({ key, state, send, isIntact }) =>
    state === 'found' && isIntact !== false && !repeated.has(key) ? (send ?? []) : [],
  );
}

function lossViolation(same: readonly MessageStatus[], isCertain: boolean, fields?: FailureFields): Violation {
  const { kind, id } = same[0]!;
  const { check, what, ...ofKind } = losses[kind];
  return countedViolation(
    check,
    same.length,
    isCertain ? what : what.replace('are lost', 'are missing'),
    same.map(({ key, send }) => send ?? { key }),
    {
      id,
      ...ofKind,
      fields,
      keys: same.map(({ key }) => key),
      ...(!isCertain && { dependsOnTiming: true }),
      ...(isCertain && kind !== 'message' && same.some(({ state }) => state === 'gone') && { isOvertaken: true }),
    },
  );
}
