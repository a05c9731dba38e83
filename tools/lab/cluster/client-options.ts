import { createLog } from '../../../reference-impl/base/log.ts';
import type { Release } from '../../../reference-impl/base/release.ts';
import type { BaseClientOptions } from '../../../reference-impl/client/operator.ts';
import { clientOptionsForAccount } from '../access/account.ts';
import type { Cluster } from './cluster.ts';

export function labClientOptions(
  cluster: Cluster,
  namesrvAddrs: readonly string[],
  release: Release,
): BaseClientOptions {
  const { addressBook, plan } = cluster;
  return {
    namesrvAddrs,
    release,
    log: createLog('lab', 'error'),
    addressBook,
    ...clientOptionsForAccount(plan.account),
  };
}
