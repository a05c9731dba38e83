import { millisecondsFromEnv } from '../base/env-settings.ts';
import { dledgerTimings, type RaftTimings } from '../raft/options.ts';

/**
 * Reads SWITCHLAB_RAFT_HEARTBEAT_MS, which the lab sets to speed up Raft. All members of a group must use the same
 * value.
 */
export function raftHeartbeatOverrideMs(): number | undefined {
  return millisecondsFromEnv('SWITCHLAB_RAFT_HEARTBEAT_MS', 50);
}

/** Returns DLedger's default timings, scaled in proportion to the given heartbeat interval in ms. */
export function raftTimings(interval = dledgerTimings.heartBeatTimeIntervalMs): RaftTimings {
  const scaled = (ms: number) => Math.ceil((ms * interval) / dledgerTimings.heartBeatTimeIntervalMs);
  return {
    heartBeatTimeIntervalMs: interval,
    maxHeartBeatLeak: dledgerTimings.maxHeartBeatLeak,
    minVoteIntervalMs: scaled(dledgerTimings.minVoteIntervalMs),
    maxVoteIntervalMs: scaled(dledgerTimings.maxVoteIntervalMs),
    maxPushTimeOutMs: scaled(dledgerTimings.maxPushTimeOutMs),
    requestTimeoutMs: scaled(dledgerTimings.requestTimeoutMs),
  };
}
