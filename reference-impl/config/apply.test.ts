import assert from 'node:assert/strict';
import { test } from 'node:test';
import { applyProperties } from './apply.ts';
import { brokerFileKeys } from './broker.ts';
import { parseProperties } from './properties.ts';

const apply = (release: 'old' | 'new', text: string) =>
  applyProperties(brokerFileKeys, release, parseProperties(text, 'broker.conf'));

test('values are converted to the type of their key', () => {
  const { values, remarks } = apply(
    'new',
    'listenPort=10921\nbrokerId=+3\nenableControllerMode=TRUE\nbrokerName= a \nflushDiskType=SYNC_FLUSH\n' +
      'logicalDiskSpaceCleanForciblyThreshold=0.9\nmetricsExporterType=2',
  );
  assert.deepEqual(values, {
    listenPort: 10921,
    brokerId: 3,
    enableControllerMode: true,
    brokerName: 'a',
    flushDiskType: 'SYNC_FLUSH',
    logicalDiskSpaceCleanForciblyThreshold: 0.9,
    metricsExporterType: 'PROM',
  });
  assert.deepEqual(remarks, []);
});

test('an invalid value keeps the default and produces a warning with its line number', () => {
  const { values, remarks } = apply(
    'new',
    'listenPort=10911x\nbrokerId=1 \nbrokerRole=MASTER\nbrokerPermission=99999999999',
  );
  assert.deepEqual(values, {});
  assert.deepEqual(
    remarks.map(({ line, key, text }) => `${line} ${key} ${text}`),
    [
      '1 listenPort not of type int: the default is used',
      '2 brokerId not of type long: the default is used',
      '3 brokerRole not one of ASYNC_MASTER, SYNC_MASTER, SLAVE: the default is used',
      '4 brokerPermission not of type int: the default is used',
    ],
  );
});

test('a boolean with a trailing space is false, as in Java, and produces a warning', () => {
  const { values, remarks } = apply('new', 'enableControllerMode=true \n');
  assert.deepEqual(values, { enableControllerMode: false });
  assert.equal(remarks[0]?.text, 'neither true nor false: treated as false');
});

test('the warning about an unknown key suggests the most similar known key', () => {
  const { remarks } = apply('new', 'enableControlerMode=true\nwhatEverElseThisMayBe=1');
  assert.deepEqual(
    remarks.map(({ text }) => text),
    ['unknown key; did you mean enableControllerMode?', 'unknown key'],
  );
});

test('keys that exist only in the other release are treated as unknown', () => {
  const old = apply('old', 'enableControllerMode=true');
  assert.deepEqual(old.values, {});
  assert.equal(old.remarks[0]?.text, 'release old does not know this key');
  assert.deepEqual(apply('new', 'haSlaveFallbehindMax=1').values, {});
});

test('the last of several lines with the same key wins', () => {
  assert.deepEqual(apply('new', 'brokerName=a\nbrokerName=b').values, { brokerName: 'b' });
});

/** The expected values come from the classes of Apache RocketMQ 4.9.7 to 5.5.1. `old` is 4.9.7 and `new` is 5.3.3. */
test('trailing whitespace in a string value is kept up to 5.1.4 and trimmed from 5.2.0 on', () => {
  const text = 'regionId=r1 \nflushDiskType=SYNC_FLUSH\t\n';
  for (const release of ['old', '5.0.0', '5.1.4']) {
    const { values, remarks } = applyProperties(brokerFileKeys, release, parseProperties(text, 'broker.conf'));
    assert.deepEqual(values, { regionId: 'r1 ' });
    assert.deepEqual(
      remarks.map(({ key }) => key),
      ['flushDiskType'],
    );
  }
  for (const release of ['5.2.0', 'new', '5.5.1']) {
    const { values } = applyProperties(brokerFileKeys, release, parseProperties(text, 'broker.conf'));
    assert.deepEqual(values, { regionId: 'r1', flushDiskType: 'SYNC_FLUSH' });
  }
});

test('trimming follows Java and keeps a no-break space', () => {
  assert.deepEqual(apply('new', 'regionId=r1\xc2\xa0').values, { regionId: 'r1\xc2\xa0' });
  assert.deepEqual(apply('new', 'logicalDiskSpaceCleanForciblyThreshold=\xa00.9').values, {});
});

test('integers may use any Unicode digits and must fit their Java type', () => {
  const { values } = apply(
    'new',
    String.raw`brokerId=\uff11\uff12` + '\nlistenPort=\\u0661\nmaxTransferBytesOnMessageInDisk=2147483648',
  );
  assert.deepEqual(values, { brokerId: 12, listenPort: 1 });
  assert.equal(apply('new', 'brokerId=9223372036854775807').remarks.length, 0);
  assert.equal(apply('new', 'brokerId=9223372036854775808').remarks.length, 1);
});

test('only the last line of a key counts, even if its value is invalid', () => {
  assert.deepEqual(apply('new', 'listenPort=10921\nlistenPort=10931x').values, {});
});
