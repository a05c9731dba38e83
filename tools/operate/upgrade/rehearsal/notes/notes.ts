import { t } from '../../../../base/text/language.ts';
import { settingsIgnoredByOwnServer } from '../../../doctor/releases/own-server.ts';
import type { DeploymentReading } from '../../../../model/deployment/read/read-deployment.ts';
import type { UpgradePlan } from '../../../../lab/upgrade/plan-file.ts';
import { containerNotes, podsThatMustBeMaster } from '../../platforms/container-notes.ts';
import type { DeployedServer, UpgradeInput } from '../../site/server.ts';
import { liveSettingsNotes } from '../../site/live-settings.ts';
import { launchOf } from '../../platforms/launch.ts';

/**
 * Returns the runbook's general notes: what the files do not show, and what the operator must consider besides the
 * steps.
 */
export function generalRunbookNotes(plan: UpgradePlan, { servers }: Pick<UpgradeInput, 'servers'>): string[] {
  return [
    ...withoutFiles(servers),
    ...misreadNames(servers),
    ...leaderLast(plan),
    ...electedRoles(plan, servers),
    ...onMachines(servers),
    ...containerNotes(plan, servers),
    ...liveSettingsNotes(plan, servers),
  ];
}

export function leftOutNotes({ deployment, leftOut }: Pick<DeploymentReading, 'deployment' | 'leftOut'>): string[] {
  const proxies = deployment.files.filter(({ role }) => role === 'proxy').map((file) => file.path);
  return [
    ...(proxies.length === 0
      ? []
      : [
          t`Proxies are not included in a rehearsal: ${proxies.join(', ')}. The proxy of a broker with --enable-proxy restarts with it, and reads conf/rmq-proxy.json of the release that runs, unless -pc names a file.`,
        ]),
    ...leftOut.map(
      ({ path, line, why, isUnresolved }) =>
        t`${path}:${line} was ${isUnresolved ? t`not followed` : t`left out`}: ${why}.`,
    ),
  ];
}

export function notRehearsedNotes({ servers, from, to }: UpgradeInput): string[] {
  if (!from.isReference && !to.isReference) return [];
  return settingsIgnoredByOwnServer(servers.map(({ file }) => file)).map(
    (setting) => t`The reference server runs without ${setting}.`,
  );
}

function withoutFiles(servers: readonly DeployedServer[]): string[] {
  const unfiled = Map.groupBy(
    servers.filter(({ hasFile, container }) => !hasFile && container === null),
    ({ role }) => role,
  );
  return [...unfiled].map(([role, ofRole]) => {
    const what = role === 'namesrv' ? 'NameServer' : role;
    const addresses = ofRole.map(({ address }) => address).join(', ');
    return ofRole.length === 1
      ? t`No file was given for the ${what} ${addresses}: it runs with default settings here. If it has a file, add --${role} <file>.`
      : t`No file was given for the ${what}s ${addresses}: they run with default settings here. If they have files, add --${role} <file>.`;
  });
}

/**
 * Warns about non-ASCII names: RocketMQ reads files as ISO-8859-1, so it sees different characters in a name written in
 * UTF-8 or GBK.
 */
function misreadNames(servers: readonly DeployedServer[]): string[] {
  const values = servers.flatMap(({ file }) =>
    ['brokerName', 'storePathRootDir', 'controllerStorePath'].flatMap((key) => file.given(key)?.value.trim() ?? []),
  );
  const misread = values.find((value) => /[\x80-\xff]{2}/.test(value));
  return misread === undefined
    ? []
    : [
        t`RocketMQ reads its files as ISO-8859-1, so it sees different characters in names such as ${misread}. The text shows these names as you wrote them. Commands use printf to spell them as RocketMQ sees them, and assume a UTF-8 locale.`,
      ];
}

function onMachines(servers: readonly DeployedServer[]): string[] {
  return servers.some(
    (server) => server.container === null && !server.mayBeContainer && (launchOf(server)?.unit ?? null) === null,
  )
    ? [
        t`Start each server as the user who ran it before. A different user has a different home folder, and changes the owner of store files.`,
      ]
    : [];
}

function leaderLast({ stages }: UpgradePlan): string[] {
  return stages.some((stage) => stage.for === 'each controller, the leader last')
    ? [
        t`Find the current controller leader with mqadmin getControllerMetaData. If it is not the same as in the rehearsal, change the order so that the leader is last.`,
      ]
    : [];
}

function electedRoles(plan: UpgradePlan, servers: readonly DeployedServer[]): string[] {
  return plan.start.roles === 'elected' && podsThatMustBeMaster(plan, servers).length === 0
    ? [
        t`The controllers assign the roles, so your masters may differ from those in the rehearsal. Find the current master of each group with mqadmin getSyncStateSet. If it is a different broker, swap the two brokers in every step, including the rollback.`,
      ]
    : [];
}
