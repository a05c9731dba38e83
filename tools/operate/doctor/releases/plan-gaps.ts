// A reason why no plan in matrix/plans can perform a recommended upgrade. `plan-gaps.test.ts` compares these conditions
// with the plans.
import { lt, major } from 'semver';
import { type Deployment, hasEmbeddedController, inControllerMode } from '../../../model/deployment/deployment.ts';
import { inDLedgerMode } from '../../../model/deployment/dledger-groups.ts';
import { deploymentOnRelease } from './known-issues.ts';
import type { ReleaseIssues } from './release-hits.ts';

export type PlanGap =
  | 'controllers'
  | 'controller files'
  | 'standalone controllers'
  | 'slaves'
  | 'three replicas'
  | 'one mode'
  | 'unedited files'
  | 'accounts';

/**
 * Returns the reasons why no plan can upgrade this deployment to the given release.
 * @param enters whether the upgrade also takes the brokers into controller mode
 */
export function planGapsOf(
  present: Deployment,
  { version, current, migrations }: ReleaseIssues,
  enters: boolean,
): PlanGap[] {
  const movesAccounts = migrations.includes('accounts');
  const keepsRelease = version === current.version;
  if (keepsRelease && !enters && !movesAccounts) return [];
  // Plans take the mode from the files, even if the running release ignores it.
  const { controllers, groups } = deploymentOnRelease(present, version);
  const modes = Map.groupBy(groups, ({ replicas }) =>
    replicas.some(inControllerMode) ? 'elected' : replicas.some(inDLedgerMode) ? 'dledger' : 'fixed',
  );
  const hasFewer = (count: number, some: typeof groups = []) => some.some(({ replicas }) => replicas.length < count);
  const isElected = modes.has('elected');
  if (isElected && major(current.version) < 5) return ['unedited files'];
  // Controllers from before 5.1.1 must be replaced, because later controllers cannot read their data.
  const replacesControllers = isElected && lt(current.version, '5.1.1');
  const gaps: Record<Exclude<PlanGap, 'unedited files'>, boolean> = {
    controllers: enters && controllers.length === 0,
    'controller files': isElected && controllers.length === 0,
    'standalone controllers':
      ((enters && modes.has('fixed')) || replacesControllers) && controllers.some(hasEmbeddedController),
    slaves:
      (enters && hasFewer(2, modes.get('fixed'))) ||
      ((replacesControllers || movesAccounts) && hasFewer(2, modes.get('elected'))),
    'three replicas': !enters && hasFewer(3, modes.get('dledger')),
    'one mode': modes.size > 1,
    accounts: movesAccounts && (modes.has('dledger') || replacesControllers || (keepsRelease && !isElected)),
  };
  return Object.entries(gaps).flatMap(([gap, applies]) => (applies ? [gap as PlanGap] : []));
}
