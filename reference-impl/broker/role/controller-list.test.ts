import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setImmediate as lookedUp } from 'node:timers/promises';
import { systemClock } from '../../base/clock.ts';
import { silentLog } from '../../base/log.ts';
import { brokerConfig } from '../../config/broker.ts';
import { RequestCode, ResponseCode } from '../../remoting/codes.ts';
import type { RemotingCommand } from '../../remoting/types.ts';
import { ControllerList } from './controller-list.ts';

/** Mocks three controllers behind one DNS name. Only the last knows the leader. */
function bench() {
  const config = brokerConfig('new', { controllerAddr: 'controllers:9878', fetchControllerAddrByDnsLookup: true });
  const world = {
    nowMs: 0,
    lookups: 0,
    code: ResponseCode.SUCCESS as number,
    /** The result of a DNS lookup. Null makes it hang. */
    records: ['10.0.0.1', '10.0.0.2', '10.0.0.3'] as readonly string[] | Error | null,
  };
  const told: string[] = [];
  const asked: string[] = [];
  const client = {
    invoke(address: string) {
      asked.push(address);
      const controllerLeaderAddress = address.startsWith('10.0.0.3') ? '10.0.0.3:9878' : undefined;
      const extFields = controllerLeaderAddress === undefined ? {} : { controllerLeaderAddress };
      return Promise.resolve({ code: world.code, extFields } as unknown as RemotingCommand);
    },
    invokeOneway(address: string) {
      told.push(address);
      return Promise.resolve();
    },
  };
  const lookup = (host: string) => {
    assert.equal(host, 'controllers');
    world.lookups++;
    if (world.records === null) return new Promise<never>(() => {});
    return world.records instanceof Error ? Promise.reject(world.records) : Promise.resolve(world.records);
  };
  const clock = { ...systemClock, nowMs: () => world.nowMs };
  const list = new ControllerList(() => config, client, clock, silentLog, 3000, lookup);
  return { world, told, asked, list };
}

const request = { code: RequestCode.BROKER_HEARTBEAT };
const all = ['10.0.0.1:9878', '10.0.0.2:9878', '10.0.0.3:9878'];

test('every address behind the DNS name is asked for the leader and gets heartbeats', async () => {
  const { asked, told, list } = bench();
  assert.equal(await list.findLeader(), '10.0.0.3:9878');
  assert.deepEqual(asked, all);
  await list.broadcast(request, 1000);
  assert.deepEqual(told.toSorted(), all);
});

test('a failed DNS lookup keeps the known controllers until a later one succeeds', async () => {
  const { world, told, list } = bench();
  await list.broadcast(request, 1000);
  const tell = async () => {
    told.length = 0;
    await list.broadcast(request, 1000);
    await lookedUp();
    return told.toSorted();
  };
  world.nowMs = 200_000;
  world.records = new Error('no such name');
  assert.deepEqual(await tell(), all);
  world.records = ['10.0.0.4'];
  assert.deepEqual(await tell(), all, 'nobody waits for the lookup');
  assert.deepEqual(await tell(), ['10.0.0.4:9878']);
});

test('heartbeats continue while DNS hangs, and only one lookup is pending at a time', async () => {
  const { world, told, list } = bench();
  await list.broadcast(request, 1000);
  world.nowMs = 200_000;
  world.records = null;
  told.length = 0;
  for (let i = 0; i < 3; i++) await list.broadcast(request, 1000);
  assert.deepEqual(told.toSorted(), [...all, ...all, ...all].toSorted());
  assert.equal(world.lookups, 2);
});

test('a leader that has stepped down is forgotten, so that the next request looks for its successor', async () => {
  const { world, list } = bench();
  await list.findLeader();
  world.code = ResponseCode.CONTROLLER_NOT_LEADER;
  assert.equal(await list.ask(request), null);
  assert.equal(list.leader, null);
});
