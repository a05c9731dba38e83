import type { PlacedLine } from './workload.ts';

/** Applies a broker's precedence for `namesrvAddr`: `-n`, then the file, then NAMESRV_ADDR. */
export function withNamesrvAddr(
  pairs: readonly PlacedLine[],
  option: PlacedLine | null,
  variable: PlacedLine | null,
): readonly PlacedLine[] {
  if (option !== null) return [...pairs.filter(({ key }) => key !== 'namesrvAddr'), option];
  const isSet = pairs.some(({ key }) => key === 'namesrvAddr');
  return variable === null || isSet ? pairs : [...pairs, variable];
}
