import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Operator } from '../../../reference-impl/client/operator.ts';
import { until } from '../../base/waiting/until.ts';
import { startFixedRateLoop, startLoop } from './loops.ts';
import { popFromEachMaster } from './pop-consumer.ts';
import { followQueues } from './queue-follower.ts';

const route = {
  queueDatas: [{ brokerName: 'a' }],
  brokerDatas: [{ brokerName: 'a', brokerAddrs: new Map([[0, 'master']]) }],
};
const operator = {
  topicRoute: () => Promise.resolve(route),
  pop: () => Promise.resolve([{}]),
  topicStats: () => Promise.resolve([{ queue: { queueId: 0 }, minOffset: 0, maxOffset: 1 }]),
  readQueue: () => [[{}]],
} as unknown as Operator;
const request = { topic: 'T', consumerGroup: 'G', maxMsgNums: 1, invisibleTime: 1, pollTime: 0 };

type Consume = () => Promise<void>;
const consumers = {
  'a POP loop': (consume: Consume) =>
    startLoop(1, (pause) => popFromEachMaster(operator, request, consume).then(pause)),
  'POP at a fixed rate': (consume: Consume) =>
    startFixedRateLoop(1000, () => popFromEachMaster(operator, request, consume)),
  'a queue follower': (consume: Consume) => followQueues(operator, [{ topic: 'T' }], 1, consume),
};

for (const [name, start] of Object.entries(consumers))
  test(`${name} survives a failed request, and reports a bug of the lab when it stops`, async () => {
    const bug = new TypeError('bug');
    const errors = [new Error('refused'), bug];
    const loop = start(() => Promise.reject(errors.shift() ?? new Error('refused')));
    await until('both errors are thrown', () => errors.length === 0, Boolean, { deadlineMs: 10_000, pollMs: 5 });
    await assert.rejects(loop.stop(), bug);
  });
