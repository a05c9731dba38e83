import type { BrokerMode } from '../../../model/procedures/procedure.ts';
import type { Episode } from '../input/episodes.ts';
import type { LogEvidence } from '../input/evidence.ts';
import { issueOf, type LogLineSignature } from './signatures.ts';

/** The mark of a change at run time. Its `address` is the key. */
export const settingChanged = 'setting-changed';

/**
 * A switch, as `key=value`, that rules out the signature's known issue; null if there is none. Only a value that each
 * writer of the line logged at its latest start counts, and only for later lines. A configuration file may belong to
 * another server or time.
 */
export function settingAgainst(
  signature: LogLineSignature,
  episodes: readonly Episode[],
  { settings, marks }: LogEvidence,
): string | null {
  const changes = [...(marks.get(settingChanged)?.values() ?? [])];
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
 * The same for an issue of DLedger, if no broker of the input uses it: the ordinary store logs the same lines for other
 * reasons.
 */
export function modeAgainst(signature: LogLineSignature, mode: BrokerMode | null): string | null {
  const needsDledger = signature.issue !== undefined && signature.mode === 'dledger';
  return needsDledger && mode !== null && mode !== 'dledger' ? 'enableDLegerCommitLog=false' : null;
}
