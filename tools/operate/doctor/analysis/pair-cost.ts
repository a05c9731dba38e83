/** A caveat to include wherever minInSyncReplicas=2 is recommended to a group that may have only two brokers. */
export const twoReplicaCaveat =
  'a group of two brokers then refuses writes after a failover until its second replica is back';

/**
 * A caveat about minInSyncReplicas=2 in a group of three brokers. The outage is caused by the known issue
 * `slave-stays-with-former-master`.
 */
export const threeReplicaCaveat =
  'With three replicas, that setting can stop writes for over a minute after a failover: see docs/concepts.md.';
