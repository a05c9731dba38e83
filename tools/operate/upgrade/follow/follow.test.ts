import assert from 'node:assert/strict';
import { test } from 'node:test';
import { RequestCode } from '../../../../reference-impl/remoting/codes.ts';
import { until } from '../../../base/waiting/until.ts';
import { fakeServer, clientFor, brokerAnswers, clusterInfo } from '../../../model/cluster/fake-server.fixture.ts';
import type { StepsFile } from '../runbook/steps-file.ts';
import { follow } from './follow.ts';
import { initialProgress } from './progress.ts';

test('follow reports a rejected request only once, although every poll repeats it', async (t) => {
  const { address, answers, reached } = await fakeServer(t, brokerAnswers());
  answers.set(RequestCode.GET_BROKER_CLUSTER_INFO, clusterInfo({ 'broker-a': [address] }));
  answers.set(RequestCode.GET_BROKER_RUNTIME_INFO, { code: 16, remark: 'no permission' });
  const servers = [{ name: 'broker-a-0', role: 'broker', group: 'broker-a', address, runs: true, release: '5.3.3' }];
  const stop = { number: 1, verb: 'stop', title: 'Stop', servers: ['broker-a-0'], groups: ['broker-a'] };
  const steps = [{ ...stop, before: [], after: [], hand: [], condition: null, noReturn: null, ms: null }];
  const [lines, end] = [[] as string[], new AbortController()];
  const over = follow({
    client: clientFor(t),
    namesrvAddrs: [address],
    runbook: { from: '5.3.3', to: '5.3.3', servers, steps } as unknown as StepsFile,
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
