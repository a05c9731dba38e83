// The production workload: what the applications of a typical cluster send. Campaigns, `--cluster` and rehearsals share
// it.
import type { Release } from '../../../../reference-impl/base/release.ts';
import { SetupError } from '../../../base/errors.ts';
import { didYouMean } from '../../../base/text/nearest.ts';
import { consumerGroupName } from '../background-consumer.ts';

interface KindOfMessage {
  readonly topic: string;
  readonly queues: number;
  /** The topic's `message.type` attribute. */
  readonly type: 'NORMAL' | 'FIFO' | 'DELAY' | 'TRANSACTION';
  /** Send requests per second, outside of bursts. */
  readonly perSecond: number;
}

const table = {
  ordinary: { topic: 'WorkloadOrdinary', queues: 2, type: 'NORMAL', perSecond: 5 },
  batch: { topic: 'WorkloadBatch', queues: 1, type: 'NORMAL', perSecond: 1 },
  ordered: { topic: 'WorkloadOrdered', queues: 1, type: 'FIFO', perSecond: 2 },
  /**
   * Queues that get almost no messages between bursts. A wrong entry stays visible in them, whereas in a busy queue new
   * entries soon overwrite it.
   */
  quiet: { topic: 'WorkloadQuiet', queues: 8, type: 'NORMAL', perSecond: 0.02 },
  delayed: { topic: 'WorkloadDelayed', queues: 1, type: 'DELAY', perSecond: 1 },
  timer: { topic: 'WorkloadTimer', queues: 1, type: 'DELAY', perSecond: 3 },
  transactional: { topic: 'WorkloadTransactional', queues: 1, type: 'TRANSACTION', perSecond: 1 },
  /** Ordinary messages for a POP consumer. All other kinds have pull consumers. */
  pop: { topic: 'WorkloadPop', queues: 1, type: 'NORMAL', perSecond: 1 },
} as const satisfies Record<string, KindOfMessage>;

export type MessageKind = keyof typeof table;
export const messageKinds: Readonly<Record<MessageKind, KindOfMessage>> = table;

/** A part of the workload that a user can leave out. */
export type WorkloadPart = MessageKind | 'typed-topics';
export const workloadParts: readonly WorkloadPart[] = [...(Object.keys(table) as MessageKind[]), 'typed-topics'];

/** The workload parts that depend on clocks: if a clock jumps, their messages arrive early or late. */
export const clockDependentParts: readonly WorkloadPart[] = ['delayed', 'timer', 'transactional', 'pop'];

const since5: readonly WorkloadPart[] = ['timer', 'pop', 'typed-topics'];

export function workloadPartsForRelease(release: Release, without: readonly WorkloadPart[] = []): WorkloadPart[] {
  return workloadParts.filter((part) => !without.includes(part) && (release === 'new' || !since5.includes(part)));
}

/**
 * Parses a list of parts to leave out, such as `timer, pop`. Throws `SetupError`.
 * @param others further names that the caller accepts
 */
export function parseExcludedParts<Other extends string = never>(
  list: string,
  others: readonly Other[] = [],
): (WorkloadPart | NoInfer<Other>)[] {
  const optional = [...workloadParts.filter((part) => part !== 'ordinary'), ...others];
  return list.split(',').map((typed) => {
    const name = typed.trim();
    const part = optional.find((candidate) => candidate === name);
    if (part !== undefined) return part;
    throw new SetupError(
      `"${name}" cannot be left out of the workload.${didYouMean(name, optional)} Choose from ${optional.join(', ')}.`,
    );
  });
}

export const consumerNameFor = (kind: MessageKind) => `workload_${kind}`;
export const consumerGroupFor = (kind: MessageKind) => consumerGroupName(consumerNameFor(kind));

/**
 * Broker settings that make Apache's `TransactionalOpBatchService` record each ended transaction at once, and sleep in
 * between. Otherwise it keeps a core busy whenever its last write is older than the batch interval, as on every former
 * master.
 */
export const unbatchedTransactionSettings = { transactionOpBatchInterval: '3600000', transactionOpMsgMaxSize: '1' };

/** The topics whose consumers get each message as soon as it is stored. */
export function immediateDeliveryTopics(kinds: readonly MessageKind[]): string[] {
  return kinds.filter((kind) => !clockDependentParts.includes(kind)).map((kind) => messageKinds[kind].topic);
}
