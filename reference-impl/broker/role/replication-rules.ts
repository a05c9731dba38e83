// Pure rules for how many replicas a SYNC_MASTER waits for, outside controller mode.
// Source: CommitLog.asyncPutMessage, calcNeedAckNums, 5.3.3; HAService.isSlaveOK, 4.9.7.

export interface ReplicationRules {
  readonly inSyncReplicas: number;
  readonly minInSyncReplicas: number;
  readonly enableAutoInSyncReplicas: boolean;
  readonly enableSlaveActingMaster: boolean;
  readonly haMaxGapNotInSync: number;
}

/**
 * Returns the number of replicas, including the master, that a send waits for. Returns null if too few replicas are in
 * sync to accept the send.
 */
export function requiredAckCount(rules: ReplicationRules, inSync: number): number | null {
  const { inSyncReplicas, minInSyncReplicas, enableAutoInSyncReplicas, enableSlaveActingMaster } = rules;
  if (!enableSlaveActingMaster) return inSyncReplicas;
  const needed = enableAutoInSyncReplicas
    ? Math.max(Math.min(inSyncReplicas, inSync), minInSyncReplicas)
    : inSyncReplicas;
  return needed > inSync ? null : needed;
}

/** Counts the master and each replica that lags by less than `haMaxGapNotInSync` bytes. */
export function inSyncCount(rules: ReplicationRules, masterEnd: number, acks: readonly number[]): number {
  return 1 + acks.filter((ack) => masterEnd - ack < rules.haMaxGapNotInSync).length;
}

/**
 * Whether a slave is connected and not too far behind. In release 4.9, a send waits for replication only if this is
 * true.
 * @param acked the highest offset that any slave has acknowledged
 */
export function isSlaveAvailable(
  masterEnd: number,
  slaves: number,
  acked: number,
  haSlaveFallbehindMax: number,
): boolean {
  return slaves > 0 && masterEnd - acked < haSlaveFallbehindMax;
}
