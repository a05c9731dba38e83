import { outputArguments, resolveUserPath } from '../../base/paths/user-folder.ts';
import { shellQuoted } from '../../base/text/own-command.ts';
import { readKnownFailing } from '../../model/known-issues/known-failing.ts';
import type { CampaignTerms } from '../../suite/campaign/verdict.ts';
import type { FaultSet } from '../../suite/campaign/simulated/vocabulary.ts';
import type { Shard } from '../../suite/report/types.ts';
import type { FailoverOptions } from './campaign-failovers.ts';

export interface CampaignOptions extends FailoverOptions {
  readonly target: string;
  readonly from?: string;
  /** The duration in seconds. */
  readonly for: number;
  readonly seed: number;
  readonly conf?: string;
  readonly against?: string;
  readonly parallel?: number;
  readonly profile?: string;
  readonly name?: string;
  readonly fixes?: string | true;
  readonly shard?: Shard;
  readonly simulated?: true;
  readonly faults?: FaultSet;
  readonly failOn?: 'new';
  readonly baseline?: string;
  readonly replay?: string;
  readonly knownFailing?: string;
}

/** Throws `SetupError` if the file of `--known-failing` is invalid. */
export function readCampaignTerms({ knownFailing, failOn, conf }: CampaignOptions): CampaignTerms {
  return {
    knownFailing: knownFailing === undefined ? undefined : readKnownFailing(resolveUserPath(knownFailing)),
    hasBaseline: failOn !== undefined,
    isUsersCluster: conf !== undefined,
  };
}

/** Converts options back into shell-quoted command-line arguments. */
export function formatCampaignArguments({
  shard,
  ...options
}: Partial<CampaignOptions> & { readonly ending?: string }): string {
  const asked = { ...options, for: options.for && `${options.for}s`, shard: shard && `${shard.index}/${shard.of}` };
  const words = Object.entries(asked).flatMap(([name, value]) => {
    const flag = `--${name.replace(/[A-Z]/, '-$&').toLowerCase()}`;
    return value === undefined ? [] : value === true ? flag : [flag].concat([value].flat().map(String));
  });
  return [...words, ...outputArguments()].map(shellQuoted).join(' ');
}
