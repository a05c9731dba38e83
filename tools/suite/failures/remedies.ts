// Explains which setting or placement of servers causes a bad result in the failure table. This advice never changes
// the measured results.
import { isSettingTrue } from '../../base/input/settings-file.ts';
import { countWithNoun } from '../../base/text/units.ts';
import type { Outage } from '../../lab/run/outage.ts';
import { defaultSettingsOfRole } from '../../lab/settings/overridden-settings.ts';
import type { FailureCase, ServersOnSide } from './cases.ts';
import { classicLossCause, classicPauseCause, classicWriteCauses, hasNoControllerMode } from './classic-remedies.ts';
import { markAdviceFromSource, markAdviceAsProved } from '../../model/known-issues/advice-basis.ts';

/** A write outage up to this long needs no advice, because it does not exceed the send timeout of stock clients. */
const harmlessStopMs = 3_000;

export function adviceForStoppedWrites(failure: FailureCase, writes: 'no' | 'partly', isKnownIssue = false): string[] {
  const { kind, area, group, failed, rest, hasMaster } = failure;
  if (writes === 'partly')
    return [
      'A group has one master, which clients on the other side cannot reach. For them to write too, give the topic a further group with all its replicas in their site.',
    ];
  const controllers = failed.controllers + rest.controllers;
  const hasMajority = (side: ServersOnSide) => side.controllers * 2 > controllers;
  // After a partition, the side with the majority of controllers is the one that can go on.
  const [living, gone] = kind === 'isolated' && hasMajority(failed) ? [failed, rest] : [rest, failed];
  const outside = living === rest && area !== null ? ` outside ${area.kind} ${area.name}` : '';
  const [key, needed] = neededReplicas(failure);
  const found: string[] = [];
  if (hasNoControllerMode(failure)) found.push(...classicWriteCauses(failure));
  else if (living.replicas === 0) found.push(`No replica of ${group} is left to take over. Add one${outside}.`);
  else if (living.replicas < needed)
    found.push(
      `${key} = ${needed}, but only ${countWithNoun(living.replicas, 'replica')} of ${group} can be reached. Add a replica${outside}, or lower ${key} and accept fewer copies.`,
    );
  if (!hasNoControllerMode(failure) && !hasMajority(living) && (hasMaster || gone.replicas > 0))
    found.push(
      `Only ${living.controllers} of ${countWithNoun(controllers, 'controller')} remain, so no master is elected and no slave leaves the SyncStateSet. Spread the controllers over three ${area?.kind === 'site' ? 'sites' : 'hosts'}, none with half of them or more.`,
    );
  if (living.namesrvs === 0) found.push(`No NameServer is left to tell clients the route. Add one${outside}.`);
  return found.length > 0 || isKnownIssue
    ? found
    : ['Neither the settings nor the placement explain why writes stopped. See the timeline in the report.'];
}

export function lostControllerMajorityRemarks(failure: FailureCase): string[] {
  const { kind, failed, rest } = failure;
  if (hasNoControllerMode(failure) || kind === 'isolated' || failed.controllers < rest.controllers) return [];
  return [
    'The controllers have no majority. Until they are back, no master can be replaced and no slave can leave the SyncStateSet.',
  ];
}

export function adviceForLongOutage(failure: FailureCase, stoppedMs: number | null, failedOver: boolean): string[] {
  if (stoppedMs === null || stoppedMs <= harmlessStopMs) return [];
  const value = (key: string) => `${key} (${valueOf(failure, key)} ms)`;
  const { kind, failed, rest } = failure;
  if (!failedOver && failed.replicas === 0)
    return ['No replica failed, so no setting of the brokers explains the stop. See the timeline in the report.'];
  if (hasNoControllerMode(failure)) return [classicPauseCause(failure)];
  if (!failedOver)
    return [
      `Sends wait until the slave leaves the SyncStateSet. To shorten that, lower ${value('haMaxTimeSlaveNotCatchup')} and ${value('checkSyncStateSetPeriod')}.`,
    ];
  const detection = `A silent master is replaced after ${value('controllerHeartBeatTimeoutMills')} and the controllers' next scanNotActiveBrokerInterval. Lower them to shorten the stop, but keep the timeout above the longest pause of a broker.`;
  const polling = `A broker that misses the controllers' notice learns its role within ${value('syncControllerMetadataPeriod')} and ${value('syncBrokerMetadataPeriod')}. Lower them to shorten the stop.`;
  if (kind === 'killed' || kind === 'switched') return [polling];
  return failed.controllers > 0 && rest.controllers > 0 ? [detection, polling] : [detection];
}

export function adviceForMessageLoss(failure: FailureCase, { acknowledgesEarly }: Outage): string[] {
  const { kind, area, group, rest, settings } = failure;
  const found: string[] = [];
  if (kind === 'lost' && area !== null && rest.replicas === 0)
    found.push(`Every copy of the messages of ${group} is in ${area.kind} ${area.name}. Add a replica outside it.`);
  else if (acknowledgesEarly && hasNoControllerMode(failure)) found.push(classicLossCause(failure));
  else if (acknowledgesEarly && isSettingTrue(settings.allAckInSyncStateSet))
    found.push(
      markAdviceFromSource(
        'Your settings allow this loss: a replica that is out of sync can be elected. Set enableElectUncleanMaster = false.',
      ),
    );
  else if (acknowledgesEarly)
    found.push(
      markAdviceAsProved(
        ['all-ack'],
        'Your settings allow this loss: the master acknowledges before its slaves have a message. Set allAckInSyncStateSet = true.',
      ),
    );
  else
    found.push(
      markAdviceFromSource(
        'The master acknowledged messages while no surviving slave was in sync. Set minInSyncReplicas above the number of replicas that fail together.',
      ),
    );
  return found;
}

/** Returns the setting that requires the most in-sync replicas for a send, and its value. */
function neededReplicas(failure: FailureCase): [key: string, count: number] {
  const { allAckInSyncStateSet, enableAutoInSyncReplicas } = failure.settings;
  const least = Number(valueOf(failure, 'minInSyncReplicas'));
  const fixed =
    isSettingTrue(allAckInSyncStateSet) || isSettingTrue(enableAutoInSyncReplicas)
      ? 1
      : Number(valueOf(failure, 'inSyncReplicas'));
  return fixed > least ? ['inSyncReplicas', fixed] : ['minInSyncReplicas', least];
}

function valueOf({ settings }: FailureCase, key: string): string {
  return String(settings[key] ?? defaultSettingsOfRole('broker')[key]);
}
