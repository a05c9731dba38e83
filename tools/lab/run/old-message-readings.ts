// Histories of versions 1 and 2 have five readings of messages. Each becomes a `messages` reading with the same
// evidence.
import type { FailureFields } from '../../base/failure.ts';
import {
  type Delivery,
  type FollowUp,
  keyRows,
  type Send,
  type SendKind,
  type Served,
} from '../judge/history/ledger.ts';
import type { Messages, MessagesReading, Tolerated } from '../judge/history/messages-reading.ts';
import type { MasterStanding } from '../judge/history/reading.ts';
import { uniquePlaces } from '../judge/invariants/messages.ts';
import type { Reading } from '../judge/judge.ts';
import { withoutPlace } from '../judge/history/rows.ts';

/** The fields that have kept their names. */
type Common = Omit<MessagesReading, 'type' | 'sends' | 'stored'>;
type OldSend = Send & { readonly sentAs?: SendKind };
type OldLedger = Omit<Messages, 'sends' | 'stored'> & { readonly attempts: readonly OldSend[] };
type OldKind = 'message' | 'timer' | 'scheduled' | 'transaction' | 'pop' | 'retry' | 'delivery';
type OldStep = Omit<FollowUp, 'what'> & Omit<Send & Served, 'address'> & { readonly what: FollowUp['what'] | 'sent' };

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
  readonly sends: readonly Send[];
  readonly served: readonly Served[];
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
  readonly served: readonly Served[] | null;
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

export function currentReading(saved: unknown): Reading {
  const reading = saved as Reading | Stored | Workload | Pending | Presence | Ledger;
  if (reading.type === 'stored') return fromStored(reading);
  if (reading.type === 'workload') return fromWorkload(reading);
  if (reading.type === 'pending') return fromPending(reading);
  if (reading.type === 'presence') return fromPresence(reading);
  return reading.type === 'ledger' ? fromLedger(reading) : reading;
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
  const tolerates: Tolerated[] = ['revoked-deliveries', isUpgraded ? 'repeats' : 'repeats-after-faults'];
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
  const sendOf = ({ key, atMs, address, queueId, outcome, offsetMsgId = null, dueMs, decision }: OldStep): Send => ({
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
  const deliveryOf = ({ key, atMs, topic: seenTopic, times, altered, lacksKeys }: OldStep): Served => ({
    key,
    readMs: atMs,
    topic: seenTopic,
    times,
    altered,
    lacksKeys,
  });
  const isFollowUp = (step: OldStep): step is OldStep & FollowUp =>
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
  // Without a standing, the places of the messages were not meant as evidence.
  const stored = common.standing === undefined ? (served?.map(withoutPlace) ?? null) : served;
  const sends = sent.map(
    (send): Send => ({ ...send, kind: send.sentAs ?? sendKinds[kind], dueMs: undefined, decision: undefined }),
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

/** The `presence` reading that follows accounts for the missing messages, so no deadline applies here. */
function fromLedger({ messages, ...common }: Ledger): MessagesReading {
  const { attempts, readable, deliveries, replicas } = messages;
  return {
    ...common,
    type: 'messages',
    sends: attempts.map(withKind),
    stored: uniquePlaces(readable),
    deliveries,
    replicas,
    wait: 'none',
    tolerates: ['revoked-deliveries'],
  };
}

function withKind(send: OldSend): Send {
  return send.sentAs === undefined ? send : { ...send, kind: send.sentAs };
}
