import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { compileAddressPattern } from './white-address.ts';

interface Recorded {
  readonly pattern: string;
  readonly matches?: readonly string[];
  readonly error?: string;
  /** Hosts for which matching throws in Apache RocketMQ. */
  readonly throws?: readonly string[];
}

const file = new URL('../../../golden/acl/white-addresses.json', import.meta.url);
const recorded = JSON.parse(readFileSync(file, 'utf8')) as readonly Recorded[];
const hosts = recorded.find(({ pattern }) => pattern === '*')!.matches!;

test('address patterns match the same hosts as in Apache RocketMQ, and those that throw there are rejected', () => {
  assert.equal(recorded.length, 38);
  for (const { pattern, matches, error, throws } of recorded) {
    const named = compileAddressPattern(pattern);
    if (error !== undefined || throws !== undefined) assert.equal(named, null, pattern);
    else assert.deepEqual(hosts.filter(named!), matches, pattern);
  }
});

test('malformed address patterns are rejected', () => {
  for (const pattern of [
    '10.0.0.5-',
    '10.0.0.-5',
    '10.0.0.1-2-3',
    '1.2.3.4.*',
    '10.0.0.{}',
    '1::2::*',
    '10.0.0x.*',
    '-',
  ])
    assert.equal(compileAddressPattern(pattern), null, pattern);
});
