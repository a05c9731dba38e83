import { t } from '../../../base/text/language.ts';
import { hasPatchedJars, type Target } from '../../../lab/targets/target.ts';

/** Names what an upgrade installs. For patched jars, the number alone would send the operator to Apache's download. */
export function buildText(to: Target): string {
  if (to.rocketmq === null) return t`the new release`;
  return hasPatchedJars(to) ? t`your patched build of ${to.rocketmq}` : to.rocketmq;
}
