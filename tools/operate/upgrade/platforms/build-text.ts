import { t } from '../../../base/text/language.ts';
import { hasPatchedJars, type Target } from '../../../lab/targets/target.ts';

/**
 * Names the build that an upgrade installs. If the jars are patched, the text says so, because the release number alone
 * would send the operator to Apache's download.
 */
export function describeNewBuild(to: Target): string {
  if (to.rocketmq === null) return t`the new release`;
  return hasPatchedJars(to) ? t`your patched build of ${to.rocketmq}` : to.rocketmq;
}
