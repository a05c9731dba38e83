import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ProxyPreamble } from './proxy-protocol.ts';

/** Feeds `text` byte by byte. Returns the text after the preamble, or null if the preamble is incomplete. */
function feed(preamble: ProxyPreamble, text: string): string | null {
  let rest: string | null = null;
  for (const character of text) {
    if (rest !== null) rest += character;
    else rest = preamble.take(Buffer.from(character))?.toString() ?? null;
  }
  return rest;
}

test('a PROXY line is stripped even if it arrives byte by byte', () => {
  const preamble = new ProxyPreamble();
  assert.equal(feed(preamble, 'PROXY TCP6 ::1 ::2 111 222\r\nframe'), 'frame');
  assert.equal(preamble.sourceAddress, '::1:111');
});

test('the preamble waits for 12 bytes and passes on anything that is not a PROXY line', () => {
  const preamble = new ProxyPreamble();
  assert.equal(feed(preamble, 'elevenbytes'), null);
  assert.equal(feed(preamble, '!'), 'elevenbytes!');
  assert.equal(preamble.sourceAddress, null);
});

test('PROXY UNKNOWN sets no address, and an unterminated line or unknown protocol is rejected', () => {
  const preamble = new ProxyPreamble();
  assert.equal(feed(preamble, 'PROXY UNKNOWN\r\n'), '');
  assert.equal(preamble.sourceAddress, null);
  assert.throws(() => feed(new ProxyPreamble(), 'PROXY UDP4 1.1.1.1 2.2.2.2 1 2\r\n'), { code: 'FRAME_MALFORMED' });
  assert.throws(() => feed(new ProxyPreamble(), `PROXY TCP4 ${'1'.repeat(200)}`), { code: 'FRAME_MALFORMED' });
});
