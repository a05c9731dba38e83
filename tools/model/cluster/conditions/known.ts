// Checks that a snapshot has enough data to justify a `yes`. Each function answers yes or unknown.
import { t } from '../../../base/text/language.ts';
import type { BrokerGroup } from '../groups.ts';
import { isResponding, type ServerSnapshot, type Snapshot } from '../snapshot.ts';
import { isStopped, unreachableText } from '../unreachable.ts';
import { allOf, type ConditionAnswer, unknown, yes } from './answer.ts';

export const noRecordsAnswer = () => unknown(t`no controller leader reports the SyncStateSets`);

/** Requires each server to respond or be known to have stopped. Otherwise it may be running in an unknown state. */
export function respondingOrStopped(servers: readonly ServerSnapshot[]): ConditionAnswer {
  return allOf(
    servers.map(({ name, unreachable }) =>
      unreachable === null || isStopped({ unreachable }) ? yes : unknown(`${name} ${unreachableText(unreachable)}`),
    ),
  );
}

/** Requires at least one running NameServer, and a broker list from each one that may be running. */
export function everyNamesrvReported(now: Snapshot): ConditionAnswer {
  return now.namesrvs.every(isStopped) ? unknown(t`no NameServer is running`) : noListMissing(now);
}

function noListMissing({ namesrvs, unchecked }: Snapshot): ConditionAnswer {
  const refusals = namesrvs
    .filter((namesrv) => isResponding(namesrv) && namesrv.groups === null)
    .map(({ address }) =>
      unknown(unchecked.find(({ subject }) => subject === address)?.reason ?? t`${address} has not listed its brokers`),
    );
  return allOf([respondingOrStopped(namesrvs), ...refusals]);
}

/** Requires the group's `master` to come from the best running source: controllers, else NameServers, else brokers. */
export function masterKnown(now: Snapshot, { record, listings, replicas }: BrokerGroup): ConditionAnswer {
  if (record?.masterAddress) return yes;
  if (now.records === null && !now.controllers.every(isStopped)) return noRecordsAnswer();
  const sources = [respondingOrStopped(now.controllers), noListMissing(now)];
  if (listings.some(({ master }) => master !== null)) return allOf(sources);
  const mute = replicas.filter(
    (replica) => isResponding(replica) && replica.brokerId === null && replica.settings === null,
  );
  return allOf([
    ...sources,
    respondingOrStopped(replicas),
    ...mute.map(({ name }) => unknown(t`${name} has not reported its role`)),
  ]);
}
