import { gt, lt } from 'semver';
import { switchlabCommand } from '../../../base/text/own-command.ts';
import { isSettingTrue } from '../../../base/input/settings-file.ts';
import { listedReleases } from '../../../model/known-issues/apache-releases.ts';
import type { Target } from '../../../lab/targets/target.ts';
import type { UpgradePlan } from '../../../lab/upgrade/plan-file.ts';
import { settingsOfConfFile, type UpgradeInput } from '../site/server.ts';
import { isElectedBroker } from '../site/present-releases.ts';
import { rollbackLimitText } from './goal-text.ts';
import { roleModeOf } from '../../../lab/cluster/cluster-server.ts';

const controllersSince = '5.0.0';

type PlanFor = (upgrade: UpgradeInput) => UpgradePlan | null;

/** Returns advice for when no plan leads from one release to the other; empty if there is none. */
export function alternativesAdvice(upgrade: UpgradeInput, planFor: PlanFor): string[] {
  const { servers, from, to } = upgrade;
  if (from.rocketmq === null || to.rocketmq === null) return [];
  if (from.rocketmq === to.rocketmq) {
    const hasFixedRoles = servers.some(
      ({ role, file }) => role === 'broker' && roleModeOf(settingsOfConfFile(file)) === 'fixed',
    );
    return hasFixedRoles ? [outOfNameservers(upgrade) ?? []].flat() : [];
  }
  const direct = planFor(upgrade);
  if (direct !== null) return [`These files fit the plan ${direct.name}: ${direct.title}.`];
  if (gt(from.rocketmq, to.rocketmq)) return wayBack(upgrade, planFor);
  if (
    lt(from.rocketmq, controllersSince) &&
    servers.some(({ file, joins }) => !joins && roleModeOf(settingsOfConfFile(file)) === 'elected')
  )
    return [`Controller mode was added in ${controllersSince}. Specify your current release with --from.`];
  const way =
    byAnotherRelease(upgrade, planFor) ??
    withoutControllers(upgrade, planFor) ??
    outOfNameservers(upgrade) ??
    usersFirst(upgrade);
  return way === null ? [] : [way];
}

function wayBack({ servers, from, to }: UpgradeInput, planFor: PlanFor): string[] {
  const plan = planFor({ servers, from: to, to: from });
  const said = 'An older release is not guaranteed to read data that a newer one has written.';
  if (servers.some(isElectedBroker) && lt(to.rocketmq!, controllersSince))
    return [
      `${said} To roll back to fixed roles, name the releases as for the upgrade, and pass the brokers' earlier files: --from ${to.name} --to ${from.name} --back-to FOLDER.`,
    ];
  if (plan === null) return [`${said} To be able to roll back, back up the stores before an upgrade.`];
  return [
    `${said} To downgrade, roll back the upgrade: with --from ${to.name} --to ${from.name}, the runbook shows how to undo each step. Rollback: ${rollbackLimitText(plan)}`,
  ];
}

/**
 * Suggests a different target release that a plan can reach: the nearest before the requested one, otherwise the
 * nearest after it.
 */
function byAnotherRelease({ servers, from, to }: UpgradeInput, planFor: PlanFor): string | null {
  const start = from.rocketmq!;
  const end = to.rocketmq!;
  const others = listedReleases().filter((release) => gt(release, start) && release !== end);
  const nearest = [...others.filter((other) => lt(other, end)), ...others.filter((other) => gt(other, end)).reverse()];
  for (const release of nearest) {
    const stop: Target = { ...to, name: `apache:${release}`, rocketmq: release };
    const first = planFor({ servers, from, to: stop });
    if (first === null) continue;
    const then = lt(release, end) ? planFor({ servers, from: stop, to }) : null;
    const further =
      then === null ? '' : ` Then continue with the plan ${then.name}: --from ${release} --to ${to.name}.`;
    return `The plan ${first.name} can upgrade to ${release}: use --to ${release}.${further}`;
  }
  return null;
}

function withoutControllers({ servers, from, to }: UpgradeInput, planFor: PlanFor): string | null {
  const others = servers.filter(({ role }) => role !== 'controller');
  const plan = others.length === servers.length ? null : planFor({ servers: others, from, to });
  return plan === null ? null : `One plan fits if you leave out the controllers' files: ${plan.name}. ${plan.title}.`;
}

/**
 * Suggests moving embedded controllers out of the NameServers. Plans for releases up to 5.1.0 start new controllers
 * without the old data, so the new controllers can run anywhere.
 */
function outOfNameservers({ servers }: UpgradeInput): string | null {
  return servers.some(({ role, controllerAddress }) => role === 'namesrv' && controllerAddress !== null)
    ? "First move the controllers' settings to separate files, and remove enableControllerInNamesrv from the NameServers' files."
    : null;
}

/**
 * Suggests migrating from plain_acl.yml accounts to ACL 2.0 users before the upgrade. Releases 5.3.0 to 5.3.2 support
 * both kinds of access control.
 */
function usersFirst({ servers }: UpgradeInput): string | null {
  return servers.some(({ file }) => isSettingTrue(settingsOfConfFile(file).aclEnable))
    ? `Before the upgrade, switch the brokers to authentication with users: \`${switchlabCommand('doctor', '<files>')}\` lists the settings. Then rehearse again.`
    : null;
}
