import type { LogEvidence } from '../input/evidence.ts';
import { type ClockSkew, detectClockSkews, sortByCorrectedTime } from './clocks.ts';
import { ClusterLogs, type LoggedEvent } from './cluster-logs.ts';
import { type FixedMaster, findFixedMaster } from './fixed-roles.ts';
import { findPossibleDataLosses, unattributedLosses } from './losses.ts';
import { brokersIn } from './servers.ts';
import { syncStateSetChanges } from './sync-sets.ts';
import { type LoggedMasterTerm, masterTermsOf } from './terms.ts';

export interface GroupTimeline {
  readonly name: string;
  readonly terms: readonly LoggedMasterTerm[];
  /** The master of a group with fixed roles; null if masters are elected. */
  readonly fixed: FixedMaster | null;
  readonly setChanges: readonly LoggedEvent[];
  /** Events in which acknowledged messages may have been lost. */
  readonly losses: readonly LoggedEvent[];
  /**
   * Addresses of former masters in controller mode whose truncations are unknown, because their `store.log` is missing.
   */
  readonly withoutStoreLog: readonly string[];
}

export interface LogTimeline {
  readonly groups: readonly GroupTimeline[];
  /** Possible data loss on brokers that the logs do not identify. */
  readonly otherLosses: readonly LoggedEvent[];
  readonly clocks: readonly ClockSkew[];
}

export function timelineOf(evidence: LogEvidence): LogTimeline {
  const clocks = detectClockSkews(evidence);
  const facts = sortByCorrectedTime(evidence.facts, clocks);
  const brokers = brokersIn(facts);
  const logs = new ClusterLogs(evidence, facts, brokers, clocks);
  const hasStoreLog = (address: string) => {
    const broker = logs.byAddress(address);
    if (broker === undefined) return false;
    return evidence.sourcesByLog.get('store')?.has(broker.source ?? '') || logs.ownOf('logEnds', broker).length > 0;
  };
  const names = [...new Set(brokers.map(({ group }) => group))].sort();
  const groups = names.map((name) => {
    const terms = masterTermsOf(logs, name);
    const replaced = terms.filter(({ id, master }, i) => id !== null && (terms[i + 1]?.master ?? master) !== master);
    return {
      name,
      terms,
      fixed: terms.length === 0 ? findFixedMaster(logs, name) : null,
      setChanges: syncStateSetChanges(logs, name),
      losses: findPossibleDataLosses(logs, name),
      withoutStoreLog: [...new Set(replaced.map(({ master }) => master))].filter((address) => !hasStoreLog(address)),
    };
  });
  return { groups, otherLosses: unattributedLosses(logs, brokers), clocks };
}

export function masterChanges({ terms }: GroupTimeline): LoggedMasterTerm[] {
  return terms.filter(({ master }, i) => master !== terms[i - 1]?.master);
}

export function hasOutage(group: GroupTimeline): boolean {
  return masterChanges(group).length > 1 || (group.fixed?.absences.length ?? 0) > 0;
}
