import assert from 'node:assert/strict';
import path from 'node:path';
import { test } from 'node:test';
import { projectRoot } from '../../../base/paths/project-root.ts';
import { explain } from '../explain.ts';
import { incidentText } from '../output/text.ts';
import { explainFiles, logOf, verboseText, verdicts } from './text.fixture.ts';

const conf =
  'brokerName=orders\nbrokerIP1=10.4.0.20\nbrokerIP2=10.4.0.20\nnamesrvAddr=10.4.0.1:9876\nenableControllerMode=true\ncontrollerAddr=10.4.0.1:9878\nallAckInSyncStateSet=true\n';
const busy = (reason: string) => ({
  'broker.conf': `${conf}transientStorePoolEnable=true\n`,
  'producer.log': `org.apache.rocketmq.client.exception.MQBrokerException: CODE: 2  DESC: [${reason}]system busy, start flow control for a while\n`,
});

test('a known issue that the settings cause and whose response is logged comes first, once, and without guesses', async () => {
  const text = incidentText(await explainFiles(busy('REJECTREQUEST'), '5.0.0'));
  assert.match(text, /^Likely cause: .* With transientStorePoolEnable[^]*fix +Set transientStorePoolEnable=false/);
  assert.equal(text.match(/store-pool-refuses-sends/g)?.length, 1);
  assert.doesNotMatch(text, /maybe|The doctor found/);
});

test('that issue is not blamed on a fixed release, or for another response', async () => {
  assert.deepEqual(verdicts(await explainFiles(busy('REJECTREQUEST'), '5.3.3')), ['page-cache-busy: possible']);
  const { causes } = await explainFiles(busy('TIMEOUT_CLEAN_QUEUE'), '5.0.0');
  assert.deepEqual(
    causes.map(({ verdict }) => verdict.finding),
    [undefined],
  );
});

test('without a match, the repeated line is quoted and --cluster is offered, in place of unrelated issues', async () => {
  const lines = [0, 1, 2, 3].map((minute) => `08:0${minute}:00 INFO Init the confirmOffset to 0.`);
  const incident = await explainFiles({ 'broker.conf': conf, 'store.log': logOf(...lines) }, '5.1.4');
  const text = incidentText(incident);
  assert.match(
    text,
    /4 times.*\n +store\.log:1 +Init the confirmOffset to 0\.\n\nResult: No line matches a known cause\./,
  );
  assert.match(text, /--cluster conf\/ --target 5\.1\.4$/);
  assert.doesNotMatch(text, /fixed in/);
  assert.match(verboseText(incident), /fixed in/);
});

test('the short form leaves out the timeline and harmless lines, but no possible loss', async () => {
  const text = incidentText(await explain([path.join(projectRoot, 'golden/logs/5.3.3')], '5.3.3'));
  assert.match(text, /truncated 16610 bytes[^]*^Result: broker-a had 2 failovers.* may have been lost\.$/m);
  assert.doesNotMatch(text, /joined the SyncStateSet|^Harmless/m);
  assert.ok(text.split('\n').length <= 25, text);
});
