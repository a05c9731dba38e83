import assert from 'node:assert/strict';
import { EventEmitter } from 'node:events';
import type { Interface } from 'node:readline';
import { test } from 'node:test';
import { RequestCode } from '../../../../reference-impl/remoting/codes.ts';
import { until } from '../../../base/waiting/until.ts';
import { fakeServer, clientFor, brokerAnswers, clusterInfo } from '../../../model/cluster/fake-server.fixture.ts';
import { migrateStepsFile } from '../runbook/migration/steps-file.ts';
import type { StepsFile } from '../runbook/steps-file.ts';
import { follow } from './follow.ts';
import { initialProgress } from './progress.ts';

test('follow reports a rejected request only once, although every poll repeats it', async (t) => {
  const { address, answers, reached } = await fakeServer(t, brokerAnswers());
  answers.set(RequestCode.GET_BROKER_CLUSTER_INFO, clusterInfo({ 'broker-a': [address] }));
  answers.set(RequestCode.GET_BROKER_RUNTIME_INFO, { code: 16, remark: 'no permission' });
  const servers = [{ name: 'broker-a-0', role: 'broker', group: 'broker-a', address, runs: true, release: '5.3.3' }];
  const stop = { number: 1, verb: 'stop', title: 'Stop', servers: ['broker-a-0'], groups: ['broker-a'] };
  const steps = [{ ...stop, before: [], after: [], hand: [], condition: null, noReturn: null, ms: null, back: null }];
  const lines = [] as string[];
  const end = new AbortController();
  const over = follow({
    client: clientFor(t),
    namesrvAddrs: [address],
    runbook: migrateStepsFile({ version: 2, from: '5.3.3', to: '5.3.3', servers, steps }) as StepsFile,
    progress: initialProgress,
    signal: end.signal,
    announce: () => undefined,
    say: (_, { text }) => lines.push(text),
    save: () => undefined,
    everyMs: 1,
  });
  const polls = () => reached.filter((code) => code === RequestCode.GET_BROKER_CLUSTER_INFO).length;
  await until('it has polled three times', polls, (count) => count >= 3, { deadlineMs: 30_000 });
  end.abort();
  await over;
  assert.equal(lines.filter((line) => /^Not checked: .*its state: .*no permission/.test(line)).length, 1);
});

test('only an empty line, y or yes confirms, and any other line repeats the prompt', async (t) => {
  const { address, answers } = await fakeServer(t, brokerAnswers());
  answers.set(RequestCode.GET_BROKER_CLUSTER_INFO, clusterInfo({ 'broker-a': [address] }));
  const servers = [{ name: 'broker-a-0', role: 'broker', group: 'broker-a', address, runs: true, release: '5.3.3' }];
  const backup = { verb: 'keep', title: 'Back up', servers: ['broker-a-0'], groups: ['broker-a'], back: null };
  const rest = { before: [], after: [], hand: [], condition: null, noReturn: null, harm: null, ms: null };
  const steps = [1, 2].map((number) => Object.assign({ number }, backup, rest));
  const lines = [] as string[];
  const keyboard = new EventEmitter();
  const end = new AbortController();
  t.after(() => end.abort());
  const over = follow({
    client: clientFor(t),
    namesrvAddrs: [address],
    runbook: migrateStepsFile({
      version: 2,
      from: '5.3.3',
      to: '5.3.3',
      servers,
      steps,
      preparation: [{ host: null, parts: [] }],
    }) as StepsFile,
    progress: initialProgress,
    signal: end.signal,
    keyboard: keyboard as unknown as Interface,
    announce: () => undefined,
    say: (_, { text }) => lines.push(text),
    save: () => undefined,
    everyMs: 1,
  });
  const refused = ['wait', 'help', 'quit', '?', '否', '不是', 'yes, but later', 'not yet', 'no'];
  for (const [subject, confirmation] of [
    ['the preparation', ''],
    ['step 1', ' Y '],
    ['step 2', 'yes\r'],
  ]) {
    const prompts = () => lines.filter((line) => line.includes(`Press Enter when ${subject} is done`)).length;
    await until(`it asks about ${subject}`, prompts, (count) => count === 1, { deadlineMs: 30_000 });
    for (const line of refused) keyboard.emit('line', line);
    assert.equal(prompts(), 1 + refused.length);
    keyboard.emit('line', confirmation);
  }
  assert.equal((await over).progress.done, 2);
});
