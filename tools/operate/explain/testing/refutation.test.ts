import assert from 'node:assert/strict';
import { test } from 'node:test';
import { signatures } from '../diagnosis/signatures.ts';
import type { Incident } from '../explain.ts';
import { incidentJson } from '../output/json.ts';
import { caseText, causeIds, explainFiles, explainText, logOf, verdicts, verboseText } from './text.fixture.ts';

function candidatesOf(incident: Incident): { open: string[]; out: string[] } {
  const { candidates, ruledOut } = incidentJson(incident).causes[0]!;
  return { open: candidates.map(({ id }) => id), out: ruledOut.map(({ id }) => id) };
}

test('a slave that asks a master without a timer for its checkpoint is not told to open a port', async () => {
  const text = await caseText('cause-below-the-line', '5.1.0');
  assert.match(
    text,
    /^Likely cause: The master has timerWheelEnable = false.* still copied\. Before 5\.1\.1, .* same timerWheelEnable/,
  );
  assert.doesNotMatch(text, /account|port|Not recognized/);
  assert.match(
    await caseText('cause-below-the-line', '5.3.3'),
    /^Likely cause: .* The slave has timerWheelEnable = true/,
  );
});

test('the release and the configuration decide why a proxy could not create its topic', async () => {
  const text = await caseText('proxy-with-address-server', '5.1.1');
  assert.match(text, /^Likely cause: .* Before 5\.1\.4, a proxy with namesrvDomain .* fix Set namesrvAddr instead/);
  assert.doesNotMatch(text, /rocketMQClusterName|Start the brokers/);
  const later = await caseText('proxy-with-address-server', '5.1.4');
  assert.match(
    later,
    /^Symptom: .* maybe No master is registered.* because this release asks at once.* the same cluster/,
  );
  assert.doesNotMatch(later, /rocketMQClusterName|Set namesrvAddr/);
});

test('the top of the stack trace of a failed start lists its causes, each with a check', async () => {
  const text = await caseText('top-of-a-stack-trace/pasted.txt');
  assert.match(
    text,
    /^Symptom: .* hides the reason.* maybe A table in store\/config .* check Look for "load … failed"/,
  );
  const end = 'the return value of "org.apache.rocketmq.broker.BrokerController.getMessageStore()" is null';
  assert.deepEqual(verdicts(await explainText(end)), ['shutdown-after-failed-start: possible']);
});

test("an unknown part of one of RocketMQ's stack traces is accepted as a log", async () => {
  const incident = await explainText('    at org.apache.rocketmq.store.Unheard.of(Unheard.java:1)');
  assert.match(verboseText(incident), /Result: No line matches a known cause/);
});

const syncFailed = (exception: string) => logOf('10:00:00 ERROR SyncTopicConfig Exception, 10.0.0.1:10911', exception);
const answer = (text: string) => `org.apache.rocketmq.client.exception.MQBrokerException: CODE: ${text}`;

test('an answer of the master below a line rules out the network and access control', async () => {
  const incident = await explainText(syncFailed(answer('1  DESC: something new')));
  assert.deepEqual(candidatesOf(incident), { open: ['failed'], out: ['unreachable', 'late', 'denied'] });
  assert.deepEqual(verdicts(incident), ['metadata-sync-failed: possible']);
});

test('a cause is ruled out only if every occurrence rules it out', async () => {
  const incident = await explainText(
    syncFailed(answer('1  DESC: something new')) + syncFailed('java.io.IOException: x'),
  );
  assert.deepEqual(candidatesOf(incident), { open: ['unreachable', 'late', 'denied', 'failed'], out: [] });
});

test('a line is not the effect of another fault if the exception below it gives a different reason', async () => {
  const other = logOf('10:00:00 WARN No accessKey is configured');
  assert.deepEqual(causeIds(await explainText(other + syncFailed(''))), ['acl-no-key']);
  assert.deepEqual(causeIds(await explainText(other + syncFailed(answer('1  DESC: something new')))), [
    'acl-no-key',
    'metadata-sync-failed',
  ]);
  const nested = await explainText(other + syncFailed('java.lang.OutOfMemoryError: Java heap space'));
  const effects = nested.causes.map(({ signature, consequences }) => [signature.id, consequences.length]);
  assert.deepEqual(effects, [
    ['heap-exhausted', 1],
    ['acl-no-key', 0],
  ]);
});

test('settings that a server logged rule out a cause, as those in a file do', async () => {
  const busy = logOf('10:00:00 WARN [REJECTREQUEST]system busy');
  const out = async (files: Record<string, string>) =>
    candidatesOf(await explainFiles({ 'client.log': busy, ...files }, '4.9.7')).out;
  assert.deepEqual(await out({}), ['slave']);
  assert.deepEqual(await out({ 'broker.log': logOf('09:00:00 INFO transientStorePoolEnable=true') }), ['slave']);
  assert.deepEqual(await out({ 'broker.log': logOf('09:00:00 INFO transientStorePoolEnable=false') }), [
    'pool-empty',
    'slave',
  ]);
  assert.deepEqual(await out({ 'broker.conf': 'brokerName=a\n' }), ['pool-empty', 'slave']);
});

test('a failed start is an earlier problem only after a later start has succeeded', async () => {
  const begin = '10:00:00 INFO rocketmqHome=/opt/mq';
  const failure = '10:00:01 ERROR Failed to create SSLContext';
  const success = 'INFO The broker[a, 10.0.0.1:10911] boot success. serializeType=JSON and name server is ns:9876';
  assert.deepEqual(verdicts(await explainText(logOf(begin, failure, `10:00:05 ${success}`))), ['tls-context: likely']);
  const again = [begin, failure, '11:00:00 INFO rocketmqHome=/opt/mq', `11:00:05 ${success}`];
  const incident = await explainText(logOf(...again, '12:00:00 WARN so do flow control'));
  assert.deepEqual(verdicts(incident), ['consumer-slow: likely', 'tls-context: ended']);
  assert.match(verboseText(incident), /Earlier problem: The certificate[^]*over +as a later line shows\n.*:4 /);
});

test('a registration ends only the failures of the same NameServer', async () => {
  const failures = ['00', '01', '02', '03'].map((minute) => `10:${minute}:00 WARN registerBroker Exception, ns-1:9876`);
  const after = async (address: string) =>
    verdicts(await explainText(logOf(...failures, `10:04:00 INFO register broker[0]to name server ${address} OK`)));
  assert.deepEqual(await after('ns-1:9876'), ['registration-failed: ended']);
  assert.deepEqual(await after('ns-2:9876'), ['registration-failed: possible']);
});

test('no single line is called a likely cause if it has several causes, or if healthy clusters log it', async () => {
  const doubtful = signatures().filter(
    (signature) => signature.transient ?? signature.vague ?? signature.ambiguous ?? signature.candidates.length > 0,
  );
  const lines = doubtful.flatMap(({ fragments }) => fragments.find(({ pattern }) => pattern === undefined)?.text ?? []);
  assert.ok(lines.length > 80);
  const { causes } = await explainText(logOf(...lines.map((line) => `10:00:00 WARN ${line}`)));
  const likely = causes.filter(({ certainty, verdict }) => certainty === 'likely' && verdict.shown === null);
  assert.deepEqual(
    likely.filter(({ signature }) => doubtful.includes(signature)).map(({ signature }) => signature.id),
    [],
  );
});

test('a broadcasting group is not called offline, and a topic without queues is not called idle', async () => {
  assert.match(
    await caseText('broadcast-group'),
    /^Probably harmless: The consumers of this group are connected and broadcast/,
  );
  assert.deepEqual(causeIds(await explainText('Not found the topic stats info')), ['topic-has-no-queues']);
});
