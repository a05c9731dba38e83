import type { Deployment } from '../../../model/deployment/deployment.ts';
import { renderReleases } from '../output/render-releases.ts';
import { adviceText, hazardCountsText } from './advice-text.ts';
import { adviceFor } from './advice.ts';

export const releaseAdvice = (cluster: Deployment, from: string) => adviceText(adviceFor(cluster, from)!);

/** The verdict of `releases` and then its details, without line breaks in their sentences. */
export function screenOf(cluster: Deployment, from: string): string {
  const advice = adviceFor(cluster, from)!;
  return `${hazardCountsText(advice)}\n${renderReleases(advice, 10_000)}`;
}

export const comparisonOf = (cluster: Deployment, from: string, to: string) =>
  adviceText(adviceFor(cluster, from, undefined, to)!);
