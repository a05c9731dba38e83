import assert from 'node:assert/strict';
import { test } from 'node:test';
import { onlyInFullRun } from '../../base/full-run.fixture.ts';
import { sendFuzzedRequests } from './run.fixture.ts';
import type { FuzzedRole } from './server.fixture.ts';

const roles: readonly FuzzedRole[] = ['broker', 'namesrv', 'controller'];

async function survive(damaged: readonly FuzzedRole[], count: number, seed: number): Promise<void> {
  const { errors, exitCode, memoryMiB } = await sendFuzzedRequests(damaged, count, seed);
  assert.deepEqual(errors.slice(0, 5), [], `${errors.length} errors, seed ${seed}`);
  assert.equal(exitCode, 0);
  assert.ok(memoryMiB.end < 2 * memoryMiB.half, `memory grows: ${JSON.stringify(memoryMiB)}`);
}

test('malformed requests neither crash a server nor affect other clients', () => survive(roles, 400, 1));

for (const role of roles)
  test(`${role} survives 100,000 malformed requests`, onlyInFullRun, () => survive([role], 100_000, 2));
