/** The `MQVersion` ordinals of 5.0.0 and 4.0.0. Each release has two ordinals: its SNAPSHOT, then the release. */
const firstOf = [
  [5, 413],
  [4, 213],
] as const;
const higherVersionOrdinal = 612;

/** Formats a client's version ordinal for the `version` label, as in `v5_3_3`. */
export function clientVersionLabel(ordinal: number): string {
  const [major, first] = firstOf.find(([, from]) => ordinal >= from - 1) ?? [0, 0];
  if (major === 0) return `v${ordinal}`;
  if (ordinal >= higherVersionOrdinal) return 'higher_version';
  const release = Math.ceil((ordinal - first) / 2);
  const name = `v${major}_${Math.floor(release / 10)}_${release % 10}`;
  return (ordinal - first) % 2 === 0 ? name : `${name}_snapshot`;
}
