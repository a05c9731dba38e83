import type { BrokerMode } from '../../../model/procedures/procedure.ts';
import type { Episode } from '../input/episodes.ts';
import type { LogEvidence } from '../input/evidence.ts';
import { issueOf, type LogLineSignature } from './signatures.ts';

/**
 * The id of the mark for a log line that reports a setting changed at run time. The mark's `address` value holds the
 * setting's key.
 */
export const settingChangedMarkId = 'setting-changed';

/**
 * Returns a boolean setting, as `key=value`, that rules out the signature's known issue; null if there is none. The
 * value counts only if every process that logged the signature also logged that value at its latest start, before the
 * matched lines. Configuration files are not used, because they may belong to another server or another time.
 */
export function settingThatRulesOutIssue(
  signature: LogLineSignature,
  episodes: readonly Episode[],
  { settings, marks }: LogEvidence,
): string | null {
  const changes = [...(marks.get(settingChangedMarkId)?.values() ?? [])];
  const valueIn = ({ process, atMs }: Episode, key: string) => {
    const start = settings.get(process);
    const startMs = start?.atMs ?? Infinity;
    const isChanged = changes.some(
      (change) => change.process === process && change.values.address === key && (change.atMs ?? Infinity) >= startMs,
    );
    return startMs <= (atMs ?? -Infinity) && !isChanged ? start!.fields.get(key)?.value.trim() : undefined;
  };
  for (const [key, needed] of Object.entries(issueOf(signature)?.hits.settings ?? {}))
    if (typeof needed === 'boolean' && episodes.every((episode) => valueIn(episode, key) === String(!needed)))
      return `${key}=${!needed}`;
  return null;
}

/**
 * Returns `enableDLegerCommitLog=false` if the signature indicates a known issue of DLedger, but no broker in the input
 * uses DLedger; otherwise null. The ordinary store logs the same lines for other reasons.
 */
export function modeThatRulesOutIssue(signature: LogLineSignature, mode: BrokerMode | null): string | null {
  const needsDledger = signature.issue !== undefined && signature.mode === 'dledger';
  return needsDledger && mode !== null && mode !== 'dledger' ? 'enableDLegerCommitLog=false' : null;
}
