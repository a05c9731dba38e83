import assert from 'node:assert/strict';
import { test } from 'node:test';
import { projectRoot } from '../../base/paths/project-root.ts';
import type { Outage } from '../../lab/run/outage.ts';
import { scenarioWith } from '../conformance/scenario.fixture.ts';
import { failureCases } from './cases.ts';
import { readInputCluster } from './input.ts';
import { buildFailureRow } from './rows.ts';

const sites = { east: ['*.east.*'], west: ['*.west.*'] };
const cases = failureCases(
  (await readInputCluster({ path: `${projectRoot}/configs/samples/two-sites`, sites, hosts: [] }, null)).topology,
);
const outage: Outage = {
  watchedMs: 50_000,
  wasOverloaded: false,
  clients: [200, 900].map((stoppedMs) => ({ site: 'east', isWriting: true, stoppedMs })),
  failedOver: true,
  acknowledgesEarly: false,
  stranded: 7,
  messages: { acknowledged: 900, lost: 0 },
};
const rowWhere = (isLost: boolean) =>
  buildFailureRow(cases.find(({ kind }) => (kind === 'lost') === isLost)!, scenarioWith('x'), outage);

test('messages that only a failed machine has are stranded if the machine is lost, and safe otherwise', () => {
  assert.partialDeepStrictEqual(rowWhere(true), { loss: 'stranded', lostMessages: 7 });
  assert.partialDeepStrictEqual(rowWhere(false), { loss: 'no', lostMessages: null });
});

test('a row of the failure table shows the longest outage among the clients', () => {
  assert.partialDeepStrictEqual(rowWhere(true), { stoppedMs: 900, watchedMs: 50_000 });
});
