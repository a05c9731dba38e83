import { gte, lt } from 'semver';
import { SetupError } from '../../../base/errors.ts';
import type { UpgradePlan } from '../../../lab/upgrade/plan-file.ts';
import { isStoreInHome, knownHomeOf } from '../site/store-in-home.ts';
import { planScopeOf } from './fit.ts';
import type { UpgradeInput } from '../site/server.ts';

/**
 * Since this release, the commit log defaults to a folder under `storePathRootDir`. Before, the default was under the
 * home folder.
 */
const logFollowsSince = '4.9.4';

/**
 * Throws `SetupError` if the new release would look for the commit log in a different folder than the old one. It would
 * find none and delete the consume queues of every topic.
 */
export function assertCommitLogPathKept(plan: UpgradePlan, { servers, from, to }: UpgradeInput): void {
  const isCrossed =
    from.rocketmq !== null &&
    to.rocketmq !== null &&
    lt(from.rocketmq, logFollowsSince) &&
    gte(to.rocketmq, logFollowsSince);
  if (!isCrossed || plan.start.broker !== 'from' || planScopeOf(plan).left.includes('broker')) return;
  const isSet = (value: string | undefined) => (value ?? '').trim() !== '';
  const [first, ...others] = servers
    .filter(
      ({ role, joins, file }) =>
        role === 'broker' &&
        !joins &&
        !file.flag('enableDLegerCommitLog') &&
        isSet(file.given('storePathRootDir')?.value) &&
        !isSet(file.given('storePathCommitLog')?.value),
    )
    .filter((server) => !isStoreInHome(server));
  if (first === undefined) return;
  const { file } = first;
  const root = file.text('storePathRootDir').trim();
  const more = others.length === 0 ? '' : ` (in this file and ${others.length} more)`;
  const home = knownHomeOf(first);
  const unless = home === null ? `, unless ~/store is ${root}` : '';
  throw new SetupError(
    [
      `${file.path}:${file.line('storePathRootDir')} storePathRootDir = ${root} without storePathCommitLog${more}: the upgrade would lose every message${unless}.`,
      `${from.name} keeps the commit log in ${home ?? '~'}/store/commitlog, and ${to.name} looks for it in ${root}/commitlog. If it finds none there, it deletes all consume queues.`,
      'Add storePathCommitLog = <current commit log folder> to the file, and rehearse again. --show-the-loss continues without it.',
    ].join('\n'),
  );
}
