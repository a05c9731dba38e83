import assert from 'node:assert/strict';
import { test } from 'node:test';
import { dryRun } from '../testing/dry-run.fixture.ts';
import { presentCluster } from '../testing/windows.fixture.ts';

const move = { from: '4.9.7', to: '5.5.1', controllers: 'mq1,mq2,mq3' };

test('a folder name and the address that its broker announces are one host, in every rule and page', async () => {
  const { printed, written } = await dryRun([presentCluster], { ...move, hostsByFolder: true });
  const pages = [...written.keys()].filter((name) => /^hosts\/.*\.md$/.test(name));
  assert.equal(pages.length, 4);
  assert.doesNotMatch(printed, /nothing stops|upgrade\/host-names/);
  assert.match(String(written.get('runbook.md')), /^\|10\.20\.1\.11, mq1\|mq1-controller\|–\|5\.5\.1, controller\|$/m);
});

test('if names and addresses may be the same hosts, the runbook asks, and calls no loss of them harmless', async () => {
  const { printed } = await dryRun([presentCluster], move);
  assert.match(printed, /Are these hosts different machines: mq1, mq2, mq3, 10\.20\.1\.11, /);
  assert.doesNotMatch(printed, /nothing stops|resume without an operator/);
});
