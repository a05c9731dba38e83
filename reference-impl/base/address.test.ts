import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  createAddressBook,
  directAddressBook,
  isParsableAddress,
  splitAddressesUntrimmed,
  splitAddresses,
} from './address.ts';

test('servers keep spaces in an address list, and drop only trailing empty items', () => {
  assert.deepEqual(splitAddressesUntrimmed('a:1; b:2 ;c:3;;'), ['a:1', ' b:2 ', 'c:3']);
  assert.deepEqual(splitAddressesUntrimmed(';a:1'), ['', 'a:1']);
  assert.deepEqual(splitAddressesUntrimmed(''), []);
  assert.deepEqual(splitAddresses(' a:1; b:2 ;;'), ['a:1', 'b:2']);
});

test('as in Java, an address may have any host, but its port must be plain digits', () => {
  for (const address of ['a:1', ' a:1', ':9876', 'a b:65535', '::1:9876'])
    assert.ok(isParsableAddress(address), address);
  for (const address of ['', 'a', 'a:', 'a:1 ', 'a: 1', 'a:x', 'a:65536', 'a:-1'])
    assert.ok(!isParsableAddress(address), address);
});

test('an address with a space or separator is never dialled, even with an address book', () => {
  assert.deepEqual(directAddressBook.dial('127.0.0.1:9876'), { host: '127.0.0.1', port: 9876 });
  const book = createAddressBook({ 'ns:9876': '127.0.0.1:1' });
  for (const address of [' ns:9876', 'ns:9876 ', 'a:1;b:2'])
    assert.throws(() => book.dial(address), { code: 'ADDRESS_ILLEGAL' });
});

test('an IPv6 address is dialled without its brackets', () => {
  assert.deepEqual(directAddressBook.dial('[0:0:0:0:0:0:0:1]:10911'), { host: '0:0:0:0:0:0:0:1', port: 10911 });
  assert.deepEqual(directAddressBook.dial('::1:10911'), { host: '::1', port: 10911 });
});
