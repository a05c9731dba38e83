import type { Release } from '../base/release.ts';

/** A comma-separated list of versions, closed ranges and open-ended ranges, such as `4.9.8,5.2.0-`. */
export type ReleaseRanges = string;

/** The Apache RocketMQ versions that the reference implementation emulates. */
const emulatedVersions: Readonly<Record<string, string>> = { old: '4.9.7', new: '5.3.3' } satisfies Record<
  Release,
  string
>;

/** Resolves `old` or `new` to a version number. A version number is returned unchanged. */
export function resolveReleaseVersion(release: string): string {
  return emulatedVersions[release] ?? release;
}

export function isVersionInRanges(releases: ReleaseRanges, version: string): boolean {
  const wanted = versionOrdinal(version);
  return releases.split(',').some((range) => {
    const [from = '', to = from] = range.split('-');
    return wanted >= versionOrdinal(from) && (to === '' || wanted <= versionOrdinal(to));
  });
}

const ordinals = new Map<string, number>();

/** Converts a version to a number that sorts in release order. */
export function versionOrdinal(version: string): number {
  const known = ordinals.get(version);
  if (known !== undefined) return known;
  const [major = 0, minor = 0, patch = 0] = version.split('.').map((part) => Number.parseInt(part, 10));
  const number = (major * 1000 + minor) * 1000 + patch;
  ordinals.set(version, number);
  return number;
}
