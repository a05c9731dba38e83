// Decides whether a log comes from a release and a client that a signature was checked on.
import { gtr, satisfies } from 'semver';
import type { CauseVerdict } from './candidates.ts';
import type { SignatureMatch } from './course.ts';
import type { LogLineSignature } from './signatures.ts';

/** The oldest and the newest release that `testing/signatures.apache.test.ts` checks. */
export const checkedReleases = { oldest: '4.9.3', newest: '5.5.1' } as const;
const checkedRange = `>=${checkedReleases.oldest} <=${checkedReleases.newest}`;

export interface UncheckedLogSource {
  /** The release that wrote the log, if the signature was not checked on it. */
  readonly release: string | null;
  /** True if a client other than Apache's Java remoting client wrote the log. */
  readonly isOtherClient: boolean;
}

/** Returns the input's release or client if no signature was checked on it; otherwise null. */
export function uncheckedInput(release: string | null, isOtherClient: boolean): UncheckedLogSource | null {
  const isOutside = release !== null && !satisfies(release, checkedRange);
  return isOutside || isOtherClient ? { release: isOutside ? release : null, isOtherClient } : null;
}

/**
 * Returns the release or client that wrote the matched lines if the signature was not checked against it; otherwise
 * null.
 * @param given the release of the cluster; a release named in a stack trace takes precedence
 */
export function uncheckedMatch(
  signature: LogLineSignature,
  { episodes }: SignatureMatch,
  { establishedBy }: CauseVerdict,
  given: string | null,
): UncheckedLogSource | null {
  // Known issues and causes specific to old releases need no caveat: they were verified on the releases that they name.
  const isOfPastRelease = establishedBy?.release !== undefined && gtr(checkedReleases.newest, establishedBy.release);
  if (signature.issue !== undefined || isOfPastRelease) return null;
  // The messages of Java and of the operating system mean the same in every release.
  const ofReference = episodes.filter(({ fragment }) => fragment.origin !== 'java');
  const [release = null] = ofReference.flatMap(({ fragment: { releases = checkedRange }, release: logged }) => {
    const release = logged ?? given;
    return release === null || (satisfies(release, releases) && satisfies(release, checkedRange)) ? [] : [release];
  });
  const isOtherClient = ofReference.some((episode) => episode.isOtherClient || episode.fragment.origin === 'client');
  return release !== null || isOtherClient ? { release, isOtherClient } : null;
}
