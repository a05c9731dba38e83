// Since 4.0.0, the MQVersion ordinal of a release is `base + 20 * minor + 2 * patch`. The base is 213 for 4.x and 413
// for 5.x. The ordinal of a release's SNAPSHOT version is one less.
const bases = [
  { major: 5, base: 413 },
  { major: 4, base: 213 },
] as const;
const ordinalMax = 612;

/** Returns the name of a version ordinal, such as `V5_3_3` or `V4_9_8_SNAPSHOT`. Before 4.0.0, it is `V<ordinal>`. */
export function versionText(ordinal: number): string {
  if (ordinal >= ordinalMax) return 'HIGHER_VERSION';
  for (const { major, base } of bases) {
    const steps = ordinal - base;
    if (steps < -1) continue;
    const release = Math.ceil(steps / 2);
    return `V${major}_${Math.floor(release / 10)}_${release % 10}${steps % 2 === 0 ? '' : '_SNAPSHOT'}`;
  }
  return `V${ordinal}`;
}
