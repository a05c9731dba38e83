// Describes how the logs of replicas differ, as fields of the failure.
import type { FailureFields } from '../../../base/failure.ts';

export interface ReplicaExtent {
  readonly epochList: readonly { readonly epoch: number; readonly startOffset: number }[];
  readonly minOffset: number;
  readonly maxOffset: number;
}

export function replicaFields(replicas: readonly ReplicaExtent[]): FailureFields {
  return { epochs: epochRelation(replicas), logs: logRelation(replicas) };
}

/** `conflicting` if an epoch has different starts. Otherwise `incomplete` if a replica lacks another's epoch. */
function epochRelation(replicas: readonly ReplicaExtent[]): 'equal' | 'incomplete' | 'conflicting' {
  const entries = replicas.flatMap(({ epochList }) => epochList);
  const byEpoch = [...Map.groupBy(entries, ({ epoch }) => epoch).values()];
  if (byEpoch.some((same) => new Set(same.map(({ startOffset }) => startOffset)).size > 1)) return 'conflicting';
  return byEpoch.every((same) => same.length === replicas.length) ? 'equal' : 'incomplete';
}

/** `disjoint` if a log ends before another begins, so that it cannot be continued from that one. */
function logRelation(replicas: readonly ReplicaExtent[]): 'same end' | 'different ends' | 'disjoint' {
  const ends = replicas.map(({ maxOffset }) => maxOffset);
  if (new Set(ends).size === 1) return 'same end';
  return replicas.some(({ minOffset }) => minOffset > Math.min(...ends)) ? 'disjoint' : 'different ends';
}
