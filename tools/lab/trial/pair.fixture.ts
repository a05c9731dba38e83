import type { TestContext } from 'node:test';
import type { Settings } from '../../base/input/settings-file.ts';
import { temporaryFolder } from '../machine/folders.ts';
import { readProfile } from '../settings/profile.ts';
import { readTopology } from '../settings/topology.ts';
import { parseTargets } from '../targets/targets.ts';
import { Trial } from './trial.ts';

/** Starts two replicas of the reference server, which run until the test ends. */
export async function startPair(
  t: TestContext,
  broker: Settings = {},
): Promise<{ trial: Trial; observed: ReadonlyMap<string, unknown> }> {
  const resources = new AsyncDisposableStack();
  t.after(() => resources.disposeAsync());
  const observed = new Map<string, unknown>();
  const trial = resources.use(
    await Trial.start({
      topology: readTopology('pair'),
      targets: parseTargets('reference'),
      profile: readProfile('compressed'),
      seed: 1,
      evidenceFolder: resources.use(await temporaryFolder()).path,
      config: { broker: { allAckInSyncStateSet: true, ...broker } },
      observe: (name, value) => void observed.set(name, value),
    }),
  );
  return { trial, observed };
}
