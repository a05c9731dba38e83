import assert from 'node:assert/strict';
import { test } from 'node:test';
import { formatHost, parseHost } from './host.ts';

test('IPv4 and IPv6 hosts are parsed and formatted, and host names are rejected', () => {
  assert.deepEqual([...parseHost('10.0.0.2:10911').ip], [10, 0, 0, 2]);
  assert.equal(formatHost(parseHost('[2001:db8::2]:10911')), '[2001:db8:0:0:0:0:0:2]:10911');
  assert.equal(formatHost(parseHost('[::ffff:1.2.3.4]:1')), '[0:0:0:0:0:ffff:102:304]:1');
  assert.equal(formatHost(parseHost('[::]:1')), '[0:0:0:0:0:0:0:0]:1');
  assert.throws(() => parseHost('broker-a:10911'), { code: 'ADDRESS_ILLEGAL' });
});
