import type { RunReport } from './types.ts';

/** The parts of each run's report that a campaign keeps, so that its results can be published. */
export type RunOrigin = Pick<
  RunReport,
  'target' | 'distributionOf' | 'fixes' | 'patches' | 'series' | 'profile' | 'seed' | 'hardware'
> & { readonly commit?: string };

export function originOf(report: RunReport): RunOrigin {
  const { target, distributionOf, fixes, patches, series, profile, seed, hardware, scenarios } = report;
  const optional = { distributionOf, fixes, patches, series, hardware, commit: scenarios[0]?.commit };
  return { target, profile, seed, ...Object.fromEntries(Object.entries(optional).filter(([, value]) => value)) };
}

/** The prefix of the name of a run on a server with a planted defect. */
export const plantedRunPrefix = 'planted-';
