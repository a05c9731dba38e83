import { test } from 'node:test';
import { skipWithout } from '../../../../lab/machine/needs.fixture.ts';
import { installApacheOn } from './installations.fixture.ts';
import { moveInTwoWindows } from './two-windows.fixture.ts';

// The runbook finds a process with `ss`, which is installed together with `ip`.
const skip = process.platform === 'linux' ? await skipWithout('java', 'javac', 'mvn', 'ip') : 'It needs Linux.';

test('Apache RocketMQ moves to controller mode in two windows, and the second group goes back', {
  skip,
  // Three maintenance windows take longer than the default limit.
  timeout: 20 * 60_000,
}, async (context) => {
  const releases = { from: '4.9.7', to: '5.5.1' };
  const count = await moveInTwoWindows({ releases, install: installApacheOn, failsOver: false });
  context.diagnostic(`${count} acknowledged messages`);
});
