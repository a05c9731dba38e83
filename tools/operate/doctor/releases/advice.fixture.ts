import type { Deployment } from '../../../model/deployment/deployment.ts';
import { renderReleases } from '../output/render-releases.ts';
import { adviceText, upgradeVerdict } from './advice-text.ts';
import { adviceFor } from './advice.ts';

export const releaseAdvice = (cluster: Deployment, from: string) => adviceText(adviceFor(cluster, from)!);

/** The output of `releases`, without line breaks in its sentences. */
export const screenOf = (cluster: Deployment, from: string) => renderReleases(adviceFor(cluster, from)!, 10_000);

export const verdictOn = (cluster: Deployment, from: string, to: string) =>
  upgradeVerdict(adviceFor(cluster, from), to);
