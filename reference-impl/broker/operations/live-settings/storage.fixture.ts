import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { RequestCode } from '../../../remoting/codes.ts';
import { sendFields } from '../../test-broker.fixture.ts';
import { flushCounts, waitForFlushes, withoutFlushes } from './disk.fixture.ts';
import { answersWithin, uniqueName, type SettingProbe, type SettingCase } from './setting-case.fixture.ts';

/** Probe: whether a send completes within a second while flushes are stalled. */
const isSent: SettingProbe = (lab) =>
  withoutFlushes(() => answersWithin(lab, 1000, RequestCode.SEND_MESSAGE_V2, sendFields('T', '', {}), 'body'));

/** Probe: whether the log is flushed every second, given one message of `bytes` per second. */
const flushed =
  (bytes: number): SettingProbe =>
  async (lab) => {
    lab.clock.advance(60_000);
    await lab.send('T', '', { body: 'x'.repeat(bytes) });
    const before = flushCounts.commitlog.begun;
    for (let i = 0; i < 10; i++) {
      await lab.send('T', '', { body: 'x'.repeat(bytes) });
      lab.clock.advance(1000);
      // Wait for the flush, or it would be merged with the next one.
      await waitForFlushes('commitlog');
    }
    return flushCounts.commitlog.begun - before >= 10;
  };

/** Probe: whether a queue's file exists two seconds after its first message. */
const queueWritten: SettingProbe = async (lab) => {
  const topic = uniqueName('Written');
  lab.clock.advance(60_000);
  await lab.send(topic);
  lab.clock.advance(2000);
  return existsSync(join(lab.storePathRootDir, 'consumequeue', topic, '0', '0'.repeat(20)));
};

export const storageSettingCases: readonly SettingCase[] = [
  { set: 'flushDiskType=SYNC_FLUSH', look: isSent, before: true, now: false },
  { given: 'flushDiskType=SYNC_FLUSH', set: 'syncFlushTimeout=500', look: isSent, before: false, now: true },
  { set: 'flushIntervalCommitLog=5000', look: flushed(20_000), before: true, now: false },
  { set: 'flushCommitLogLeastPages=10', look: flushed(20_000), before: true, now: false },
  { set: 'flushCommitLogThoroughInterval=1000', look: flushed(10), before: false, now: true },
  { set: 'flushIntervalConsumeQueue=5000', look: queueWritten, before: true, now: false },
];
