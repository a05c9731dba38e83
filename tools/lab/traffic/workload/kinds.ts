// The production workload: what the applications of a typical cluster send. Campaigns, `--cluster` and rehearsals share
// it.
import type { Release } from '../../../../reference-impl/base/release.ts';
import { SetupError } from '../../../base/errors.ts';
import { didYouMean } from '../../../base/text/nearest.ts';
import { consumerGroupName } from '../background-consumer.ts';
import type { WorkloadMessage } from '../writes/send-kind.ts';
import { type SendKindName, sendKinds } from '../writes/writes.ts';
import type { Settings } from '../../../base/input/settings-file.ts';

export type MessageKind = {
  [Name in SendKindName]: (typeof sendKinds)[Name] extends WorkloadMessage ? Name : never;
}[SendKindName];
export const messageKinds = Object.fromEntries(
  Object.entries(sendKinds).filter(([, kind]) => 'topic' in kind),
) as Readonly<Record<MessageKind, WorkloadMessage>>;
const allKinds = Object.keys(messageKinds) as MessageKind[];

/** A part of the workload that a user can leave out. */
export type WorkloadPart = MessageKind | 'typed-topics';
export const workloadParts: readonly WorkloadPart[] = [...allKinds, 'typed-topics'];

/** The workload parts that depend on clocks: if a clock jumps, their messages arrive early or late. */
export const clockDependentParts: readonly WorkloadPart[] = allKinds.filter(
  (kind) => messageKinds[kind].dependsOnClock,
);

const since5: readonly WorkloadPart[] = [
  ...allKinds.filter((kind) => messageKinds[kind].needsRelease5),
  'typed-topics',
];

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

/** Returns `unbatchedTransactionSettings` if the brokers have that service. */
export function transactionSettingsFor({ isReference, release }: { isReference: boolean; release: Release }): Settings {
  return !isReference && release === 'new' ? unbatchedTransactionSettings : {};
}

/** The topics whose consumers get each message as soon as it is stored. */
export function immediateDeliveryTopics(kinds: readonly MessageKind[]): string[] {
  return kinds.filter((kind) => !clockDependentParts.includes(kind)).map((kind) => messageKinds[kind].topic);
}
