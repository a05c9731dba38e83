import assert from 'node:assert/strict';
import path from 'node:path';
import { test } from 'node:test';
import { projectRoot } from '../../base/paths/project-root.ts';
import type { HostsBySite } from '../../base/sites.ts';
import type { Outage } from '../../lab/run/outage.ts';
import { failedStepWith } from '../report/fixture/failed.ts';
import { failureCases } from './cases.ts';
import { failureCasesFeature } from './feature.ts';
import { readInputCluster } from './input.ts';
import { buildFailureRow } from './rows.ts';
import { maskClusterSecrets } from './secrets.ts';
import { type FailureTable, failureTableView } from './table.ts';
import { renderMarkdown } from './view.ts';

const markdownOf = (table: FailureTable) => renderMarkdown(failureTableView(table));

const read = async (name: string, sites: HostsBySite = {}) =>
  (await readInputCluster({ path: path.join(projectRoot, 'configs', name), sites, hosts: [] }, null)).topology;
const production = await read('samples/production');
const twoSites = failureCases(await read('samples/two-sites', { east: ['*.east.*'], west: ['*.west.*'] }));
const caseOf = (title: string) => twoSites.find((site) => site.title === title)!;

const passed = { verdict: 'pass', steps: [], observations: [] } as const;
const harmless: Outage = {
  watchedMs: 50_000,
  wasOverloaded: false,
  clients: [{ site: 'west', isWriting: true, stoppedMs: 200 }],
  failedOver: false,
  acknowledgesEarly: false,
  stranded: 0,
  messages: { acknowledged: 900, lost: 0 },
};
const stopped = { site: 'east', isWriting: false, stoppedMs: 50_000 };

test('every host of the production sample is covered, and equal hosts and groups are run once', () => {
  const cases = failureCases(production);
  const hosts = cases.flatMap(({ area, alike }) => (area === null ? [] : [area.name, ...alike.hosts]));
  assert.equal(new Set(hosts).size, 11);
  assert.equal(cases.length, 4 * 3 + 2 + 4);
  assert.ok(cases.some(({ title }) => title === 'planned switch'));
  assert.deepEqual(cases[0]!.alike.groups, ['broker-b', 'broker-c']);
});

test('a group with other settings gets cases of its own', () => {
  const brokers = production.brokers.with(2, { ...production.brokers[2]!, config: {} });
  const titles = failureCases({ ...production, brokers }).map(({ title }) => title);
  assert.deepEqual(
    titles.filter((title) => title.endsWith('master killed')),
    ['broker-a: master killed', 'broker-c: master killed'],
  );
  assert.equal(new Set(titles).size, titles.length);
});

test('each site is lost and isolated with the master on either side', async () => {
  const titles = (cases: typeof twoSites) =>
    cases.filter(({ area }) => area?.kind === 'site').map(({ title }) => title);
  assert.deepEqual(titles(twoSites), [
    'site east lost, master in east',
    'site east lost, master in west',
    'site west lost, master in west',
    'site west lost, master in east',
    'link between east and west cut, master in west',
    'link between east and west cut, master in east',
  ]);
  assert.equal(titles(failureCases(await read('topologies/sites/three.yaml'))).length, 12);
});

test('only a disconnected master gets a client with an old route', () => {
  const kept = twoSites.filter((site) => failureCasesFeature([site]).includes('knows only the master'));
  assert.deepEqual(kept, [caseOf('master disconnected')]);
});

test('the client with an old route stops before the measurement, whose length must not add to its loss', () => {
  assert.match(failureCasesFeature([caseOf('master disconnected')]), /that producer stops[^]*the outage is measured/);
});

test('a cell that was not measured is unknown', () => {
  const failure = caseOf('master killed');
  const cells = (...given: [Parameters<typeof buildFailureRow>[1], Outage | null]) => {
    const { writesContinue, stoppedMs, loss } = buildFailureRow(failure, ...given);
    return [writesContinue, stoppedMs, loss];
  };
  assert.deepEqual(cells(passed, harmless), ['yes', 200, 'no']);
  assert.deepEqual(cells(undefined, null), ['unknown', null, 'unknown']);
  assert.deepEqual(cells({ ...passed, verdict: 'fail' }, { ...harmless, messages: undefined }), [
    'yes',
    200,
    'unknown',
  ]);
  assert.deepEqual(cells(passed, { ...harmless, wasOverloaded: true }), ['unknown', null, 'no']);
  assert.equal(
    buildFailureRow(caseOf('site west lost, master in west'), passed, { ...harmless, stranded: null }).loss,
    'unknown',
  );
});

test('a loss that the settings allow is shown as a loss, with the setting that prevents it', () => {
  const failure = { ...caseOf('master disconnected'), settings: {} };
  const early = { ...harmless, failedOver: true, acknowledgesEarly: true };
  const row = buildFailureRow(failure, passed, { ...early, messages: { acknowledged: 900, lost: 240 } });
  assert.deepEqual([row.loss, row.lostMessages, row.verdict], ['yes', 240, 'pass']);
  assert.match(row.remedies.join(), /Set allAckInSyncStateSet = true/);
  assert.match(
    markdownOf({ cluster: 'conf', server: 'x', rows: [row], notes: [] }),
    /\| yes \| under 1 s \| YES: 240 \| 1 \|/,
  );
  assert.equal(buildFailureRow(failure, passed, early).loss, 'possible');
});

test('the summary gives the worst result for each site, and never calls an unknown one survived', () => {
  const rows = [
    buildFailureRow(caseOf('site east lost, master in east'), passed, {
      ...harmless,
      clients: [stopped],
      acknowledgesEarly: true,
    }),
    buildFailureRow(caseOf('site east lost, master in west'), passed, harmless),
    buildFailureRow(caseOf('site west lost, master in west'), passed, { ...harmless, wasOverloaded: true }),
  ];
  const page = markdownOf({ cluster: 'conf', server: 'x', rows, notes: [] });
  assert.match(page, /^- Loss of site east: writes stop; acknowledged messages can be lost\.$/m);
  assert.match(page, /^- Loss of site west: some results are unknown\.$/m);
});

test('writes that continue without a majority of controllers get a warning', () => {
  assert.match(buildFailureRow(caseOf('2 of 3 controllers lost'), passed, harmless).remedies.join(), /no majority/);
  assert.deepEqual(buildFailureRow(caseOf('leading controller killed'), passed, harmless).remedies, []);
});

test('a known issue of the release is named with its workaround', () => {
  const result = { ...passed, verdict: 'deviates', knownIssues: ['lone-master-acknowledges'] } as const;
  const { remedies } = buildFailureRow(caseOf('master disconnected'), result, harmless);
  assert.match(
    remedies.join('\n'),
    /^Known issue of this release: A master that loses its last slave .* minInSyncReplicas=2 [^\n]*$/,
  );
});

test('stopped writes name the placement or setting that stops them', () => {
  const remedies = (failure: (typeof twoSites)[number]) =>
    buildFailureRow(failure, passed, { ...harmless, clients: [stopped] }).remedies.join('\n');
  assert.match(remedies(caseOf('site east lost, master in west')), /Only 1 of 3 controllers remain.*three sites/);
  const strict = { ...caseOf('master killed'), settings: { allAckInSyncStateSet: true, minInSyncReplicas: 2 } };
  assert.match(remedies(strict), /^minInSyncReplicas = 2, but only 1 replica/);
  assert.match(remedies(caseOf('master killed')), /^Neither the settings nor the placement/);
  const split = buildFailureRow(caseOf('link between east and west cut, master in west'), passed, {
    ...harmless,
    clients: [...harmless.clients, stopped],
  });
  assert.deepEqual([split.writesContinue, split.writingSites, split.stoppedMs], ['partly', ['west'], 200]);
});

test('messages that a slow machine could not read in time are not a certain loss', () => {
  const missing = [{ check: 'no-acknowledged-loss', dependsOnTiming: true }] as const;
  const result = { ...passed, verdict: 'inconclusive', steps: [failedStepWith(missing, 'Inconclusive')] } as const;
  const row = buildFailureRow(caseOf('master killed'), result, { ...harmless, messages: undefined });
  assert.equal(row.loss, 'unknown');
  assert.doesNotMatch(row.remedies.join(), /The server lost/);
});

test('the summary does not call a failure survived if its scenario failed', () => {
  const result = { ...passed, verdict: 'fail', steps: [failedStepWith([{ check: 'contents' }])] } as const;
  const rows = [buildFailureRow(caseOf('master killed'), result, harmless)];
  assert.match(markdownOf({ cluster: 'conf', server: 'x', rows, notes: [] }), /failure: the server fails a check\./);
});

test('the secrets of a topology reach neither the scenarios nor their plan', () => {
  const [group] = production.brokers;
  const user = '{"username":"admin","password":"EXAMPLE"}';
  const brokers = [{ ...group!, config: { initAuthenticationUser: user }, configs: [{ '+forkToken': 'EXAMPLE' }] }];
  const controllers = [{ guest: false, config: { '+password': 'EXAMPLE' } }];
  const { topology, notes } = maskClusterSecrets({ topology: { ...production, brokers, controllers }, notes: [] });
  assert.doesNotMatch(JSON.stringify([topology, failureCases(topology)]), /EXAMPLE/);
  assert.match(notes.join(), /placeholders .*password.*initAuthenticationUser.*forkToken/);
});
