import type { DoctorVerdict } from '../verdict.ts';
import { uncheckedCountText } from './not-checked.ts';

export const missingReleaseText = 'no release is named (--version)';

/** The sentences that say why a check did not pass; none if it did. */
export function verdictSentences({ outcome, uncheckedCount, lacksRelease }: DoctorVerdict): string[] {
  const gaps = [
    ...(uncheckedCount > 0 ? [uncheckedCountText(uncheckedCount)] : []),
    ...(lacksRelease ? [missingReleaseText] : []),
  ];
  return [
    ...(outcome === 'failed' ? ['The check failed.'] : []),
    ...(gaps.length > 0 ? [`The check is incomplete: ${gaps.join(', and ')}.`] : []),
  ];
}
