/** Belongs in every sentence that recommends minInSyncReplicas=2 to a group that may have two brokers. */
export const pairCost =
  'a group of two brokers then refuses writes after a failover until its second replica is back, so add a third replica';
