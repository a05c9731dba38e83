/** A caveat to include wherever minInSyncReplicas=2 is recommended to a group that may have only two brokers. */
export const twoReplicaCaveat =
  'a group of two brokers then refuses writes after a failover until its second replica is back, so add a third replica';
