import type { LiveBroker } from './liveness.ts';
import type { BrokerGroupState } from './replicas.ts';

type Candidate = Pick<LiveBroker, 'epoch' | 'maxOffset' | 'electionPriority' | 'asyncLearner'>;

export interface ElectionRequest {
  readonly set: BrokerGroupState;
  /** Returns a broker's heartbeat data, or undefined if it is not alive. */
  readonly living: (brokerId: number) => Candidate | undefined;
  /** The only acceptable candidate, for an election with `designateElect`. */
  readonly designated: number | null;
  /**
   * The `enableElectUncleanMaster` setting. If true and no in-sync broker is alive, a broker that may lack acknowledged
   * messages can be elected.
   */
  readonly unclean: boolean;
}

/**
 * Picks a master among the live members of the SyncStateSet, or returns null. The current master is kept unless another
 * broker is designated. Otherwise candidates rank by newest epoch, longest log, lowest `brokerElectionPriority` and
 * lowest id (a tie that Apache RocketMQ leaves unspecified). A broker that reports itself as a learner is never
 * elected.
 * Source: `DefaultElectPolicy` in 5.3.3, except that offsets are compared in full instead of in 32 bits.
 */
export function electMaster({ set, living, designated, unclean }: ElectionRequest): number | null {
  const pick = (brokerIds: readonly number[]) => {
    const candidates = brokerIds.filter((id) => living(id)?.asyncLearner === false);
    return pickOne(candidates, set.masterBrokerId, designated, (a, b) => compare(living(a)!, living(b)!) || a - b);
  };
  return pick(set.syncStateSet) ?? (unclean ? pick([...set.brokers.keys()]) : null);
}

function pickOne(
  candidates: readonly number[],
  oldMaster: number | null,
  designated: number | null,
  order: (a: number, b: number) => number,
): number | null {
  const stays = oldMaster !== null && candidates.includes(oldMaster) && (designated ?? oldMaster) === oldMaster;
  if (stays) return oldMaster;
  if (designated !== null) return candidates.includes(designated) ? designated : null;
  return candidates.toSorted(order)[0] ?? null;
}

function compare(a: Candidate, b: Candidate): number {
  return b.epoch - a.epoch || b.maxOffset - a.maxOffset || a.electionPriority - b.electionPriority;
}
