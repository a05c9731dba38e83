// The tables are real output of mqadmin 5.3.3, with one value changed.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { projectRoot } from '../../../base/paths/project-root.ts';
import type { Incident } from '../explain.ts';
import { caseText, causeIds, explainFiles, explainText, logOf, verdicts, verboseText } from './text.fixture.ts';

const read = (file: string) => readFileSync(path.join(projectRoot, 'golden', file), 'utf8');
const printed = JSON.parse(read('tools/mqadmin-pair-5.3.3.json')) as Record<
  'clusterList' | 'getSyncStateSet' | 'getControllerMetaData' | 'brokerStatus',
  string
>;
const [heading, master, slave] = printed.clusterList.split('\n') as [string, string, string];

test('a DLedger member that stays a candidate is explained by its term and its votes', async () => {
  const text = await caseText('member-stays-candidate', '4.9.7');
  assert.match(
    text,
    /^Likely cause: The DLedger member n0 is a candidate.* term \(8\) is above .*\(7\).* 08:15:01 to 08:35:03 /,
  );
  assert.match(text, / effect .* has no role \(BID -1\).* clusterList\.txt:3 .* fix Restart the leader/);
  assert.doesNotMatch(text, /Not recognized/);
  assert.match(
    await caseText('member-stays-candidate/clusterList.txt'),
    /^Symptom: .* 10\.0\.0\.11:30911 of orders has no role/,
  );
});

test('the tables of a healthy cluster are recognized and yield no cause, alone or together', async () => {
  const { clusterList, getSyncStateSet, getControllerMetaData, brokerStatus } = printed;
  for (const text of [
    clusterList,
    getSyncStateSet,
    getControllerMetaData,
    brokerStatus,
    Object.values(printed).join('\n'),
  ])
    assert.deepEqual(causeIds(await explainText(text)), []);
});

for (const [id, line, text] of [
  ['D55/no-broker', 1, heading],
  ['D54/no-master', 2, `${heading}\n${slave}`],
  ['D59/replicas', 3, `${heading}\n${master}\n${slave.replace('V5_3_3', 'V5_3_2')}`],
  ['D57/full', 3, `${heading}\n${master}\n${slave.replace('0.1500', '0.9300')}`],
  ['D52/master', 2, `${heading}\n${master.replace('V5_3_3', '')}\n${slave}`],
  ['D57/full', 11, printed.brokerStatus.replaceAll(': 0.15', ': 0.93')],
  ['D54/out', 9, printed.getSyncStateSet.replace('InSyncReplica', 'NotInSyncReplica')],
  ['D54/no-master', 9, printed.getSyncStateSet.replace(/(#MasterAddr\t)\S+/, '$1null').replaceAll('\t', '   ')],
  ['D53/no-leader', 2, printed.getControllerMetaData.replaceAll(/(Leader\w+\t)\S+/g, '$1null')],
] as const)
  test(`the doctor's case ${id} is found at line ${line} of a table, and is not called likely`, async () => {
    const incident = await explainText(text);
    assert.deepEqual([verdicts(incident)[0], incident.causes[0]!.match.places[0]!.line], [`${id}: possible`, line]);
  });

test('a table that was cut after any line shows no fault', async () => {
  const lines = [printed.getSyncStateSet, printed.getControllerMetaData].join('\n').split('\n');
  for (let end = 2; end < lines.length; end++)
    assert.deepEqual(causeIds(await explainText(lines.slice(0, end).join('\n'))), []);
});

test('the release in a table decides between causes', async () => {
  const files = { 'list.txt': printed.clusterList, 'broker.log': logOf('10:00:00 ERROR checkpoint is null') };
  assert.equal((await explainFiles(files)).causes[0]!.verdict.shown?.id, 'settings-differ');
});

const start = read('logs/5.3.3/broker-a-0/rocketmqlogs/broker.log');
const errorsOf = ({ otherFindings }: Incident) =>
  otherFindings.map(({ rule, caseName, file, line }) => `${rule.id}/${caseName} ${file}:${line}`);
const newErrors = async (files: Record<string, string>) =>
  errorsOf(await explainFiles(files)).filter((error) => error.startsWith('D23'));
const withCommas = (text: string) => text.replace(/namesrvAddr=.*/, 'namesrvAddr=127.0.0.1:1,127.0.0.1:2');

test('a mistake in the settings of the latest start is reported with its log line', async () => {
  const once = start.slice(0, start.indexOf('boot success'));
  const later = (text: string) => text.replaceAll('2026-12-22', '2026-12-23');
  assert.deepEqual(await newErrors({ 'broker.log': later(withCommas(once)), 'broker.1.log': once }), [
    'D23/commas broker.log:3',
  ]);
  assert.deepEqual(await newErrors({ 'broker.log': later(once), 'broker.1.log': withCommas(once) }), []);
});

test('servers whose logs are missing, and keys that an excerpt lacks, are not reported as absent', async () => {
  const excerpt = ['controllerAddr=10.0.0.1:9878', 'enableControllerMode=true', 'inSyncReplicas=2'];
  const files = {
    'mq/broker.log': logOf(...excerpt.map((line) => `10:00:00 INFO ${line}`)),
    'mq/namesrv.log': logOf('10:00:00 INFO kvConfigPath=/data/kv.json', '10:00:00 INFO listenPort=9876'),
  };
  assert.deepEqual(errorsOf(await explainFiles(files)), []);
});

test('the output of getBrokerConfig is judged, and confirms a cause', async () => {
  const settings = '============Master: 10.0.0.5:10911============\nmessageDelayLevel      =  1s,5s\n';
  const incident = await explainFiles({ 'config.txt': settings, 'store.log': 'parse message delay level failed' });
  assert.match(verboseText(incident), /^Likely cause: messageDelayLevel[^]*config {2}line 2 of config\.txt: /);
});

test('findings in the settings ask for the release only if it was not given', async () => {
  const files = { 'broker.log': logOf('10:00:00 INFO tick'), 'broker.conf': 'brokerName=a\nbrokerRole=MASTER\n' };
  assert.match(verboseText(await explainFiles(files)), /found in the settings \(give your release/);
  assert.match(verboseText(await explainFiles(files, '5.3.3')), /found in the settings(?! \()/);
});
