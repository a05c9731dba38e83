import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { AdminContext } from '../command.ts';
import { topicRoute } from './topic-route.ts';

test('topicRoute -l sorts broker groups by name', async () => {
  const names = ['broker-b', 'broker-a'];
  const route = {
    brokerDatas: names.map((brokerName) => ({ brokerName, cluster: 'c', brokerAddrs: new Map([[0, 'a:1']]) })),
    queueDatas: names.map((brokerName) => ({ brokerName, readQueueNums: 4, writeQueueNums: 4, perm: 6 })),
  };
  let text = '';
  await topicRoute.run({
    operator: { topicRoute: () => Promise.resolve(route) },
    options: new Map([
      ['t', 'Topic'],
      ['l', ''],
    ]),
    print: (part: string) => void (text += part),
  } as unknown as AdminContext);
  assert.deepEqual(text.match(/broker-[ab]/g), ['broker-a', 'broker-b']);
});
