// Why no plan in matrix/plans makes a recommended move. `plan-gaps.test.ts` compares these conditions with the plans.
import { lt, major } from 'semver';
import { type Deployment, hasEmbeddedController, inControllerMode } from '../../../model/deployment/deployment.ts';
import { inDLedgerMode } from '../../../model/deployment/dledger-groups.ts';
import { asRelease } from './known-issues.ts';
import type { ReleaseHits } from './release-hits.ts';

export type PlanGap =
  | 'controllers'
  | 'controller files'
  | 'standalone controllers'
  | 'slaves'
  | 'three replicas'
  | 'one mode'
  | 'unedited files'
  | 'accounts';

/** @param enters whether the move also takes the brokers into controller mode */
export function planGapsOf(
  present: Deployment,
  { version, current, migrations }: ReleaseHits,
  enters: boolean,
): PlanGap[] {
  const movesAccounts = migrations.includes('accounts');
  const keepsRelease = version === current.version;
  if (keepsRelease && !enters && !movesAccounts) return [];
  // Plans take the mode from the files, even if the running release ignores it.
  const { controllers, groups } = asRelease(present, version);
  const modes = Map.groupBy(groups, ({ replicas }) =>
    replicas.some(inControllerMode) ? 'elected' : replicas.some(inDLedgerMode) ? 'dledger' : 'fixed',
  );
  const hasFewer = (count: number, some: typeof groups = []) => some.some(({ replicas }) => replicas.length < count);
  const isElected = modes.has('elected');
  if (isElected && major(current.version) < 5) return ['unedited files'];
  // Later controllers cannot read the data of these releases.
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
