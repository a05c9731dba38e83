import type { LocatedSetting } from './workload.ts';

/** Applies a broker's precedence for `namesrvAddr`: `-n`, then the file, then NAMESRV_ADDR. */
export function withNamesrvAddr(
  pairs: readonly LocatedSetting[],
  option: LocatedSetting | null,
  variable: LocatedSetting | null,
): readonly LocatedSetting[] {
  if (option !== null) return [...pairs.filter(({ key }) => key !== 'namesrvAddr'), option];
  const isSet = pairs.some(({ key }) => key === 'namesrvAddr');
  return variable === null || isSet ? pairs : [...pairs, variable];
}
