import assert from 'node:assert/strict';
import path from 'node:path';
import { test } from 'node:test';
import { dataLossDangers } from '../runbook/warnings/kept-data.ts';
import { planForServers } from './planned.fixture.ts';
import { sampleServers } from './samples.fixture.ts';

const base = path.join(import.meta.dirname, '../../doctor/testing/cases');

test('a store under a home folder that is only assumed gives a conditional warning, not "Do not begin"', async () => {
  const dangers = dataLossDangers(
    await planForServers(sampleServers(['93-image-of-ones-own'], { base }), 'fixed-roles'),
  );
  assert.equal(dangers.length, 1);
  assert.match(dangers[0]!, /^Assuming that the image .* Only if it prints/);
});

test('servers whose start script completes their configuration get the right group and address', () => {
  const servers = sampleServers(['94-completed-at-the-start'], { base });
  assert.deepEqual(
    servers.map(({ group, address }) => group ?? address),
    ['names-0.names:9876', 'ctl-0.ctl:9878', 'group-0', 'group-0'],
  );
});
