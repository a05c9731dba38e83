import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parseProperties } from '../../../../reference-impl/config/properties.ts';
import { cases } from './cases.fixture.ts';
import { file, findingKindsIn } from './cluster.fixture.ts';
import { rules } from '../rules/index.ts';
import { settingText } from '../../../model/deployment/shown.ts';

/** Findings to ignore unless expected: the advice to leave DLedger mode, and a named release's known issues. */
const isNoMistake = (kind: string) =>
  kind === 'D26/leave' || rules.find(({ id }) => id === 'D19')!.cases[kind.slice(4)]?.harm === 'release';

const isOfLayout = (kind: string) => kind.startsWith('D98/');

for (const { finds, bad, nearMiss, probes, beside, running, kept } of cases) {
  test(`${finds.join(' and ')} is reported for the bad cluster, and not for its near miss`, () => {
    // The clusters of other rules put replicas on one host on purpose, to test their ports and folders.
    const isIgnored = (kind: string) => isNoMistake(kind) || (isOfLayout(kind) && !finds.some(isOfLayout));
    const reported = (kinds: readonly string[]) => kinds.filter((kind) => !isIgnored(kind) || finds.includes(kind));
    assert.deepEqual(reported(findingKindsIn(bad, probes, beside?.[0], running?.[0], kept)), finds);
    assert.deepEqual(reported(findingKindsIn(nearMiss, probes, beside?.[1], running?.[1], kept)), []);
  });
}

test('secret values are masked', () => {
  for (const key of ['metricsGrpcExporterHeader', 'metricsPromExporterHeader', 'socksProxyConfig', 'sslKeyPassword'])
    assert.equal(settingText(key, 'Bearer abc'), `${key} = ****`);
});

test('a nested Java class name is not reported as a variable', () => {
  const more = (key: string, value: string) => [file('b.conf', 'broker', {}, { more: [{ key, value, line: 1 }] })];
  assert.deepEqual(findingKindsIn(more('authenticationProvider', 'com.acme.Auth$Provider')), []);
  assert.deepEqual(findingKindsIn(more('storePathRootDir', '$HOME/store')), ['D6/variable']);
});

test('a BrokerContainer file with brokerConfigPaths has no findings', () => {
  const keys = { listenPort: 10811, brokerConfigPaths: '/conf/broker-a.conf:/conf/broker-b.conf' };
  assert.deepEqual(findingKindsIn([file('broker-container.conf', 'broker', keys)]), []);
});

test('the words of a leading XML licence are not reported as keys, but real keys in it are checked', () => {
  const licence = '<!--\n  Licensed to nobody\n  brokerId = one\n  -->\n';
  const read = (text: string) =>
    findingKindsIn([file('b.conf', 'broker', {}, { more: parseProperties(text, 'b.conf') })]);
  assert.deepEqual(read(licence), ['D6/value']);
  assert.deepEqual(read(`${licence}words = 1`), ['D6/unknown', 'D6/value']);
});
