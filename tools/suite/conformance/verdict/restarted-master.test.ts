// A correct server may begin a new epoch whenever its master restarts. These scenarios must still decide on such a
// server.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { projectRoot } from '../../../base/paths/project-root.ts';

for (const [file, id] of [
  ['replication/epochs.feature', 'slave-behind-resumed-master'],
  ['regressions/broker-start.feature', 'unconfirmed-messages-at-restart'],
  ['regressions/broker-start.feature', 'unconfirmed-withheld-after-crash'],
] as const)
  test(`${id} checks the epoch just before the master starts, and no scan deposes it afterwards`, () => {
    const scenarios = readFileSync(path.join(projectRoot, 'features', file), 'utf8').split('@id:');
    const steps = scenarios.find((text) => text.startsWith(id))!;
    assert.match(steps, /still in its first epoch\n.* comes back as master\n/);
    assert.match(steps, /scanInactiveMasterInterval=600000\n/);
  });
