import { compare, satisfies } from 'semver';
import type { ConfFile } from '../../../model/deployment/conf-file.ts';
import { parseOneTarget } from '../../../lab/targets/targets.ts';
import type { Target } from '../../../lab/targets/target.ts';
import { SetupError } from '../../../base/errors.ts';
import type { UpgradePlan } from '../../../lab/upgrade/plan-file.ts';

/** What runs before an upgrade when nobody named it. */
export interface Running {
  readonly target: Target;
  /** Says where the release is from; null when no image names one. */
  readonly origin: string | null;
}

/** Switchlab's own server as the release that the images of the brokers name; the oldest one, where an upgrade was begun. */
export function runningRelease(brokers: readonly ConfFile[]): Running {
  const inContainers = brokers.filter(({ facts }) => facts.workload != null && facts.versionGiven);
  const [oldest] = inContainers.toSorted((a, b) => compare(a.version, b.version));
  if (oldest === undefined) return { target: parseOneTarget('reference:old'), origin: null };
  const { version, release, facts } = oldest;
  const { path, line, name } = facts.workload!;
  const own = parseOneTarget(`reference:${release}`);
  const target = own.rocketmq === version ? own : { ...own, name: `${own.name} as ${version}`, rocketmq: version };
  return {
    target,
    origin: `The image of ${name} in ${path}:${line} is release ${version}, so the upgrade starts from that release.`,
  };
}

/**
 * Throws `SetupError` for a plan that deals with what the release does otherwise than Switchlab's own server, which can show its steps
 * but not run them. @param command the command for the real releases
 */
export function assertRunnable({ target, origin }: Running, plan: UpgradePlan, command: string): void {
  const emulated = parseOneTarget(`reference:${target.release}`).rocketmq!;
  if (origin === null || satisfies(emulated, plan.from)) return;
  throw new SetupError(
    `${origin} Switchlab's own server behaves as ${emulated}, and cannot run the plan ${plan.name}. --dry-run prints its steps. To rehearse with the real releases:\n  ${command}`,
  );
}
