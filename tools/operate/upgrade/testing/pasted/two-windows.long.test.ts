import { test } from 'node:test';
import { skipWithout } from '../../../../lab/machine/needs.fixture.ts';
import { installReferenceOn } from './installations.fixture.ts';
import { moveInTwoWindows } from './two-windows.fixture.ts';

// The runbook finds a process with `ss`, which is installed together with `ip`.
const skip = process.platform === 'linux' ? await skipWithout('java', 'javac', 'mvn', 'ip') : 'It needs Linux.';

test('the reference server moves to controller mode in two windows, and the second group goes back after a failover', {
  skip,
  // Three maintenance windows take longer than the default limit.
  timeout: 15 * 60_000,
}, async (context) => {
  const releases = { from: '4.9.7', to: '5.3.3' };
  const count = await moveInTwoWindows({ releases, install: installReferenceOn, failsOver: true });
  context.diagnostic(`${count} acknowledged messages`);
});
