// Whether a snapshot has the data on which a `yes` would rest. Each function answers yes or unknown.
import type { BrokerGroup } from '../groups.ts';
import { responds, type ServerSnapshot, type Snapshot } from '../snapshot.ts';
import { isStopped, unreachableText } from '../unreachable.ts';
import { allOf, type Answer, unknown, yes } from './answer.ts';

export const noRecords = unknown('no controller leader reports the SyncStateSets');

/** Each server responds or is known to have stopped. Any other may be running, in a state that nobody has seen. */
export function accountedFor(servers: readonly ServerSnapshot[]): Answer {
  return allOf(
    servers.map(({ name, unreachable }) =>
      unreachable === null || isStopped({ unreachable }) ? yes : unknown(`${name} ${unreachableText(unreachable)}`),
    ),
  );
}

/** Each NameServer that clients may be using has returned its list, and there is one. */
export function everyNamesrvReported(now: Snapshot): Answer {
  return now.namesrvs.every(isStopped) ? unknown('no NameServer is running') : noListMissing(now);
}

function noListMissing({ namesrvs, unchecked }: Snapshot): Answer {
  const refusals = namesrvs
    .filter((one) => responds(one) && one.groups === null)
    .map(({ address }) =>
      unknown(unchecked.find(({ subject }) => subject === address)?.reason ?? `${address} has not listed its brokers`),
    );
  return allOf([accountedFor(namesrvs), ...refusals]);
}

/** The group's `master` comes from the best source that is running: the controllers, else the NameServers, else the brokers. */
export function masterKnown(now: Snapshot, { record, listings, replicas }: BrokerGroup): Answer {
  if (record?.masterAddress) return yes;
  if (now.records === null && !now.controllers.every(isStopped)) return noRecords;
  const sources = [accountedFor(now.controllers), noListMissing(now)];
  if (listings.some(({ master }) => master !== null)) return allOf(sources);
  const mute = replicas.filter((one) => responds(one) && one.brokerId === null && one.settings === null);
  return allOf([
    ...sources,
    accountedFor(replicas),
    ...mute.map(({ name }) => unknown(`${name} has not reported its role`)),
  ]);
}
