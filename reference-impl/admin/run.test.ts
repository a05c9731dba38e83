import assert from 'node:assert/strict';
import { test } from 'node:test';
import { systemClock } from '../base/clock.ts';
import { readRecordedCommands, startReplay } from './replay.fixture.ts';
import { runAdmin } from './run.ts';

// golden/client/mqadmin-*.json holds the output of Apache's mqadmin and the responses it got, recorded in UTC.
process.env.TZ = 'UTC';

for (const [version, release] of [
  ['4.9.7', 'old'],
  ['5.3.3', 'new'],
] as const) {
  for (const recorded of readRecordedCommands(version)) {
    test(`${version}: mqadmin ${recorded.args.join(' ')}`, async () => {
      await using replay = await startReplay(release, recorded);
      let text = '';
      const append = (part: string) => {
        text += part;
      };
      const args = ['--release', release, '--address-book', replay.addressBookFile, ...recorded.args];
      const clock = { ...systemClock, nowMs: () => recorded.nowMs };
      const exitCode = await runAdmin(args, { out: append, err: append }, clock);
      assert.equal(stable(text, recorded.name), stable(recorded.output, recorded.name));
      assert.equal(exitCode, recorded.exitCode);
    });
  }
}

/**
 * Removes output that varies with the machine (body path, message id), the time (brokerStatus figures) or the JVM's
 * hash order (config keys and queues).
 */
function stable(text: string, command: string): string {
  const lines = text.split('\n').filter((line) => !/(runtime|\wTps|timer\w+) +: /.test(line));
  if (/^get\w+Config$|^resetOffsetByTime$/.test(command)) lines.sort();
  return lines.join('\n').replace(/(Message Body Path: |SEND_OK +).*/, '$1');
}

test('a non-numeric repeat interval is rejected', async () => {
  let text = '';
  const sink = { out: () => undefined, err: (part: string) => void (text += part) };
  await runAdmin(['getSyncStateSet', '-a', '127.0.0.1:1', '-b', 'broker-a', '-i', 'abc'], sink);
  assert.match(text, /-i abc: a number of seconds is wanted/);
});

test('an unimplemented option is rejected by name', async () => {
  let text = '';
  const sink = { out: () => undefined, err: (part: string) => void (text += part) };
  assert.equal(await runAdmin(['queryMsgById', '-t', 'T', '-i', '00', '-s', 'true'], sink), 1);
  assert.match(text, /mqadmin queryMsgById takes no -s here.*NOT_BUILT/);
});

test('a non-numeric value for a numeric option is rejected before any request is sent', async () => {
  for (const args of [
    ['electMaster', '-a', '127.0.0.1:1', '-b', 'broker-a', '-bn', 'broker-a', '-c', 'c'],
    ['resetOffsetByTime', '-n', '127.0.0.1:1', '-g', 'g', '-t', 't', '-s', 'now', '-b', '127.0.0.1:1', '-q', 'O'],
    ['updateTopic', '-n', '127.0.0.1:1', '-t', 't', '-b', '127.0.0.1:1', '-r', '8x'],
  ]) {
    let text = '';
    const sink = { out: () => undefined, err: (part: string) => void (text += part) };
    await runAdmin(args, sink);
    assert.match(text, /(-b broker-a|-q O|-r 8x): a whole number is wanted/);
  }
});

test('an unknown cluster name is reported as such', async () => {
  for (const name of ['getSyncStateSet', 'getBrokerEpoch']) {
    const recorded = readRecordedCommands('5.3.3').find(
      ({ args }) => args[0] === name && args.includes('DefaultCluster'),
    )!;
    await using replay = await startReplay('new', recorded);
    const args = recorded.args.map((arg) => (arg === 'DefaultCluster' ? 'nope' : arg));
    let text = '';
    const append = (part: string) => void (text += part);
    await runAdmin(['--address-book', replay.addressBookFile, ...args], { out: append, err: append });
    assert.match(text, /Make sure the specified clusterName exists or the name server connected to is correct/, name);
  }
});
