import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parseSites, resolveSites } from './sites.ts';

const hosts = new Map([
  ['mq.east.example.com', ['dc1/broker.conf']],
  ['ctl.east.example.com', []],
  ['10.0.0.3', ['dc2/broker.conf']],
]);
const resolved = (...texts: string[]) => resolveSites(parseSites(texts), hosts);

test('a site names its hosts by name, pattern or file, and may have none', () => {
  assert.deepEqual(resolved('east=*.EAST.*', 'west=dc2/*', 'apps='), {
    east: ['mq.east.example.com', 'ctl.east.example.com'],
    west: ['10.0.0.3'],
    apps: [],
  });
  assert.deepEqual(resolved('a=10.0.0.3, dc1/broker.conf', 'a=ctl*com').a?.length, 3);
  assert.deepEqual(resolved(), {});
});

test('a mistake in the sites is refused with the hosts that it concerns', () => {
  assert.throws(() => resolved('east'), /--site east: expected name=host,host/);
  assert.throws(() => resolved('a b=x'), /with a name of letters/);
  assert.throws(() => resolved('east=mq'), /no host or file matches mq\. The hosts are mq\.east/);
  assert.throws(() => resolved('east=*', 'west=10.0.0.3'), /10\.0\.0\.3 is in the sites east and west/);
  assert.throws(() => resolved('east=*.east.*'), /add 10\.0\.0\.3 to one/);
});
