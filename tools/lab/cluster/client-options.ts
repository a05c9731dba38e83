import type { AddressBook } from '../../../reference-impl/base/address.ts';
import { createLog } from '../../../reference-impl/base/log.ts';
import type { Release } from '../../../reference-impl/base/release.ts';
import type { BaseClientOptions } from '../../../reference-impl/client/operator.ts';
import { clientOptionsForAccount } from '../access/account.ts';
import type { ClusterPlan } from './plan.ts';

export function labClientOptions(
  cluster: { readonly addressBook: AddressBook; readonly plan: ClusterPlan },
  namesrvAddrs: readonly string[],
  release: Release,
): BaseClientOptions {
  const { addressBook, plan } = cluster;
  return {
    namesrvAddrs,
    release,
    log: createLog('lab', 'error'),
    addressBook,
    tls: plan.tls,
    ...clientOptionsForAccount(plan.account),
  };
}
