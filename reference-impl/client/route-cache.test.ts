import assert from 'node:assert/strict';
import { test } from 'node:test';
import { systemClock } from '../base/clock.ts';
import { silentLog } from '../base/log.ts';
import { RequestCode, ResponseCode } from '../remoting/codes.ts';
import type { TopicRouteData } from '../remoting/commands/namesrv/get-routeinfo-by-topic.ts';
import type { RemotingCommand } from '../remoting/types.ts';
import type { NamesrvCalls } from './namesrv-calls.ts';
import { RefusedError } from './refused.ts';
import { createRouteCache } from './route-cache.ts';

const known = { queueDatas: [], brokerDatas: [] } as unknown as TopicRouteData;
const refusal = { code: ResponseCode.TOPIC_NOT_EXIST, remark: 'No topic route info' } as RemotingCommand;
const unknown = new RefusedError('127.0.0.1:9876', RequestCode.GET_ROUTEINFO_BY_TOPIC, refusal);

/** Creates a cache whose route lookups return or throw the given results in order. */
function cacheOver(answers: (TopicRouteData | Error)[]) {
  const topicRoute = async () => {
    const answer = answers.shift()!;
    if (answer instanceof Error) throw answer;
    return answer;
  };
  const options = { log: silentLog, clock: systemClock, pollNameServerInterval: 60_000 };
  return createRouteCache({ topicRoute } as unknown as NamesrvCalls, options);
}

test('a cached route is kept when a NameServer does not respond or does not know the topic yet', async (t) => {
  const cache = cacheOver([known, unknown, new Error('closed'), known]);
  t.after(() => cache.stop());
  assert.equal(await cache.route('T'), known);
  for (let i = 0; i < 3; i++) assert.equal(await cache.refresh('T'), known);
});

test('an unknown topic has no route until a NameServer reports one', async (t) => {
  const cache = cacheOver([unknown, known]);
  t.after(() => cache.stop());
  assert.equal(await cache.route('T'), null);
  assert.equal(cache.cached('T'), null);
  assert.equal(await cache.route('T'), known);
});
