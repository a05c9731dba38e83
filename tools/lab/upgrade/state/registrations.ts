// Which NameServers the brokers register with at one point of a plan.
import { splitAddresses } from '../../../../reference-impl/base/address.ts';
import type { SiteMember } from '../site.ts';
import type { PlannedState } from './planned-state.ts';

export const runningNamesrvs = (state: PlannedState): SiteMember[] =>
  state.site.namesrvs.filter((namesrv) => state.runs(namesrv));

/** Whether a broker's process, or else its next start, lists a NameServer. */
export function registersWith(broker: SiteMember, namesrv: SiteMember, state: PlannedState): boolean {
  const { namesrvAddr = '' } = (state.of(broker).process ?? state.of(broker)).settings;
  const isListed = splitAddresses(String(namesrvAddr)).some((address) =>
    [namesrv.address, namesrv.labels.address].includes(address),
  );
  // The list may be on the broker's command line, or spell a host differently.
  const isUnchanged = [state.initialOf(broker).settings.namesrvAddr ?? '', '{namesrvs}'].includes(namesrvAddr);
  return isListed || (isUnchanged && !namesrv.joins);
}

/** A running NameServer that one of these brokers does not register with, and that broker. */
export function missingRegistration(
  brokers: readonly SiteMember[],
  state: PlannedState,
): { readonly broker: SiteMember; readonly namesrv: SiteMember } | undefined {
  return runningNamesrvs(state)
    .flatMap((namesrv) => brokers.map((broker) => ({ broker, namesrv })))
    .find(({ broker, namesrv }) => state.runs(broker) && !registersWith(broker, namesrv, state));
}
