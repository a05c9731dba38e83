// Converts histories of format versions 1 and 2, which have five types of message readings. Each becomes a `messages`
// reading with the same evidence.
import type { FailureFields } from '../../../base/failure.ts';
import {
  type Delivery,
  type MessageFollowUp,
  keyRows,
  type SendRow,
  type SendKind,
  type ServedMessage,
} from '../../judge/history/ledger.ts';
import type { MessageRows, MessagesReading, ToleratedAnomaly } from '../../judge/history/messages-reading.ts';
import type { MasterStanding } from '../../judge/history/reading.ts';
import { withoutRepeatedReads } from '../../judge/invariants/messages.ts';
import type { HistoryReading } from '../../judge/judge.ts';
import { withoutOffsets } from '../../judge/history/rows.ts';
import type { ProbeReading } from '../../judge/probes.ts';
import { convertTablesReading, type TablesReading } from './history-tables.ts';

/** The fields that have the same names in the old formats and the current one. */
type Common = Omit<MessagesReading, 'type' | 'sends' | 'stored'>;
type OldSend = SendRow & { readonly sentAs?: SendKind };
type OldLedger = Omit<MessageRows, 'sends' | 'stored'> & { readonly attempts: readonly OldSend[] };
type OldKind = 'message' | 'timer' | 'scheduled' | 'transaction' | 'pop' | 'retry' | 'delivery';
type OldStep = Omit<MessageFollowUp, 'what'> &
  Omit<SendRow & ServedMessage, 'address'> & { readonly what: MessageFollowUp['what'] | 'sent' };

interface Stored extends Common {
  readonly type: 'stored';
  readonly ledger: OldLedger;
  readonly master: {
    readonly readable: readonly Delivery[];
    readonly standing: MasterStanding;
    readonly logKeys: ReadonlySet<string> | null;
  };
  readonly acceptsUnserved?: boolean;
}

interface Workload extends Common {
  readonly type: 'workload';
  readonly sends: readonly SendRow[];
  readonly served: readonly ServedMessage[];
  readonly logged?: ReadonlySet<string>;
  readonly needsDelivery?: boolean;
  readonly isDrained?: boolean;
}

interface Pending extends Common {
  readonly type: 'pending';
  readonly history: { readonly kind: OldKind; readonly steps: readonly OldStep[]; readonly topic?: string };
  readonly read: { readonly log: readonly Delivery[]; readonly atMs: number } | null;
}

interface Presence extends Common {
  readonly type: 'presence';
  readonly kind: OldKind;
  readonly sent: readonly OldSend[];
  readonly served: readonly ServedMessage[] | null;
  readonly delivered?: ReadonlySet<string>;
  readonly marks?: MessagesReading['marks'] & { readonly fields?: FailureFields };
}

interface Ledger extends Common {
  readonly type: 'ledger';
  readonly messages: OldLedger & { readonly readable: readonly Delivery[] };
}

const sendKinds: Readonly<Record<OldKind, SendKind>> = {
  message: 'ordinary',
  delivery: 'ordinary',
  timer: 'timer',
  scheduled: 'scheduled',
  transaction: 'transactional',
  pop: 'pop',
  retry: 'retry',
};

export function convertToCurrentReading(saved: unknown): HistoryReading {
  const reading = saved as HistoryReading | Stored | Workload | Pending | Presence | Ledger | TablesReading;
  if (reading.type === 'tables') return convertTablesReading(reading);
  if (reading.type === 'probe') return fromProbe(reading);
  if (reading.type === 'stored') return fromStored(reading);
  if (reading.type === 'workload') return fromWorkload(reading);
  if (reading.type === 'pending') return fromPending(reading);
  if (reading.type === 'presence') return fromPresence(reading);
  return reading.type === 'ledger' ? fromLedger(reading) : reading;
}

/** These probes saved only their violating rows, which the rules of today's checks find violating too. */
function fromProbe(reading: ProbeReading): HistoryReading {
  const { atMs, probe, hasRun, unexpected } = reading;
  if (!['long-poll', 'changed-filter'].includes(probe)) return reading;
  if (!hasRun) return { type: 'required', atMs, checks: [] };
  return { type: 'check', atMs, check: probe, observed: unexpected };
}

function fromStored({ ledger, master, acceptsUnserved, ...common }: Stored): MessagesReading {
  const { attempts, ...consumers } = ledger;
  return {
    ...common,
    ...consumers,
    type: 'messages',
    sends: attempts.map(withKind),
    stored: master.readable,
    standing: master.standing,
    logKeys: master.logKeys ?? undefined,
    wait: 'full',
    tolerates: acceptsUnserved ? ['slow-queues', 'unserved'] : ['slow-queues'],
  };
}

function fromWorkload({ served, logged, needsDelivery, isDrained, ...common }: Workload): MessagesReading {
  const { sends, group, consumedSinceMs = 0 } = common;
  const isUpgraded = group === undefined || sends.some(({ sentMs = 0 }) => sentMs < consumedSinceMs);
  const tolerates: ToleratedAnomaly[] = ['revoked-deliveries', isUpgraded ? 'repeats' : 'repeats-after-faults'];
  return {
    ...common,
    type: 'messages',
    stored: served,
    standing: 'confirmed',
    logKeys: logged,
    deliveredUntilMs: needsDelivery ? Infinity : undefined,
    tolerates: isDrained ? [...tolerates, 'drained-stores'] : tolerates,
  };
}

function fromPending({ history, read, ...common }: Pending): MessagesReading {
  const { kind, steps, topic } = history;
  const { group } = common;
  const sendOf = ({ key, atMs, address, queueId, outcome, offsetMsgId = null, dueMs, decision }: OldStep): SendRow => ({
    key,
    kind: sendKinds[kind],
    topic,
    brokerName: group?.name ?? '',
    address,
    sentMs: atMs,
    answeredMs: atMs,
    outcome,
    offsetMsgId,
    dueMs,
    decision,
    ...((kind === 'timer' || kind === 'transaction') && { chosenQueueId: queueId }),
    ...(!group?.brokers.has(address ?? '') && { isProtected: true }),
  });
  const deliveryOf = ({ key, atMs, topic: seenTopic, times, altered, lacksKeys }: OldStep): ServedMessage => ({
    key,
    readMs: atMs,
    topic: seenTopic,
    times,
    altered,
    lacksKeys,
  });
  const isFollowUp = (step: OldStep): step is OldStep & MessageFollowUp =>
    step.what !== 'sent' && (step.what !== 'given' || kind === 'pop');
  return {
    ...common,
    type: 'messages',
    sends: steps.filter(({ what }) => what === 'sent').map(sendOf),
    deliveries: steps.filter(({ what }) => what === 'given').map(deliveryOf),
    followUps: steps.filter(isFollowUp),
    stored: read?.log ?? null,
    readMs: read?.atMs,
  };
}

function fromPresence({ kind, sent, served, delivered, ...common }: Presence): MessagesReading {
  // If the old reading has no `standing`, drop the messages' offsets, because they were not meant as evidence.
  const stored = common.standing === undefined ? (served?.map(withoutOffsets) ?? null) : served;
  const sends = sent.map(
    (send): SendRow => ({ ...send, kind: send.sentAs ?? sendKinds[kind], dueMs: undefined, decision: undefined }),
  );
  const reading: MessagesReading = {
    ...common,
    type: 'messages',
    sends,
    stored,
    fields: common.marks?.fields,
    tolerates: common.logKeys === undefined ? ['unlisted-sends'] : ['unlisted-sends', 'slow-queues'],
    ...(delivered && { deliveries: keyRows(delivered), deliveredUntilMs: Infinity }),
  };
  // Version 1 listed the stored messages as sent, and the delivered ones as served.
  if (kind !== 'delivery' && kind !== 'pop') return reading;
  return {
    ...reading,
    stored: keyRows(sent.map(({ key }) => key)),
    deliveries: stored ?? [],
    deliveredUntilMs: Infinity,
  };
}

/**
 * Converts an old `ledger` reading. No deadline applies to it, because the `presence` reading that follows it accounts
 * for the missing messages.
 */
function fromLedger({ messages, ...common }: Ledger): MessagesReading {
  const { attempts, readable, deliveries, replicas } = messages;
  return {
    ...common,
    type: 'messages',
    sends: attempts.map(withKind),
    stored: withoutRepeatedReads(readable),
    deliveries,
    replicas,
    wait: 'none',
    tolerates: ['revoked-deliveries'],
  };
}

function withKind(send: OldSend): SendRow {
  return send.sentAs === undefined ? send : { ...send, kind: send.sentAs };
}
