import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { RequestCode } from '../../../remoting/codes.ts';
import { until } from '../../test-broker.fixture.ts';
import { flushCounts } from './disk.fixture.ts';
import { uniqueName, type LiveSettingsBroker, type SettingProbe, type SettingCase } from './setting-case.fixture.ts';

const segmentBytes = 8192;

async function logStart(lab: LiveSettingsBroker): Promise<number> {
  const { body } = await lab.ask(RequestCode.GET_BROKER_RUNTIME_INFO);
  return Number((JSON.parse(String(body)) as { table: { commitLogMinOffset: string } }).table.commitLogMinOffset);
}

/** Advances the clock until a checkpoint covers everything written so far. */
async function checkpoint(lab: LiveSettingsBroker): Promise<void> {
  // Wait for two, since the first may have started earlier.
  for (let i = 0; i < 2; i++) {
    const before = flushCounts.checkpoint.ended;
    lab.clock.advance(100_000);
    await until(
      () => flushCounts.checkpoint.ended > before,
      () => 'no checkpoint',
    );
  }
}

/** Advances the clock by `ms`, and then in small steps so that deletion can proceed. */
const pass = (lab: LiveSettingsBroker, ms: number) => {
  lab.clock.advance(ms);
  for (let i = 0; i < 20; i++) lab.clock.advance(100);
};

/**
 * Sends five messages that each fill a segment, and counts the segments and first queue files that are deleted within
 * twenty seconds.
 */
async function deletion(lab: LiveSettingsBroker): Promise<{ segments: number; queueFiles: number }> {
  const topic = uniqueName('Old');
  // Run the deletion pass that was scheduled under the previous settings.
  await checkpoint(lab);
  pass(lab, 0);
  const before = await logStart(lab);
  for (let i = 0; i < 5; i++) await lab.send(topic, '', { queueId: i % 2, body: 'x'.repeat(7800) });
  await checkpoint(lab);
  pass(lab, 20_000);
  const segments = ((await logStart(lab)) - before) / segmentBytes;
  const file = (queueId: number) => join(lab.storePathRootDir, 'consumequeue', topic, String(queueId), '0'.repeat(20));
  return { segments, queueFiles: [0, 1].filter((queueId) => !existsSync(file(queueId))).length };
}
const deleted: SettingProbe = async (lab) => (await deletion(lab)).segments;
const queueFilesDeleted: SettingProbe = async (lab) => (await deletion(lab)).queueFiles;

/** Probe: the response code of a send while the disk is half full. */
const sendHalfFull: SettingProbe = async (lab) => {
  pass(lab, 120_000);
  return (await lab.send('T')).code;
};

const anyHour = `deleteWhen=${Array.from({ length: 24 }, (_, hour) => hour).join(';')}`;
const expired = 'fileReservedTime=0';
const forcibly = 'cleanFileForciblyEnable=true';
const shared = 'replicasPerDiskPartition=100';
const always = `${anyHour}\n${expired}`;

export const retentionRows: readonly SettingCase[] = [
  { given: expired, set: anyHour, look: deleted, before: 0, now: 5 },
  { given: anyHour, set: expired, look: deleted, before: 0, now: 5 },
  { given: always, set: 'deleteFileBatchMax=2', look: deleted, before: 5, now: 2 },
  { given: always, set: 'deleteCommitLogFilesInterval=90000', look: deleted, before: 5, now: 1 },
  { given: always, set: 'deleteConsumeQueueFilesInterval=90000', look: queueFilesDeleted, before: 2, now: 1 },
  { given: always, set: 'cleanResourceInterval=200000', look: deleted, before: 5, now: 0 },
  { given: expired, set: 'diskMaxUsedSpaceRatio=40', look: deleted, before: 0, now: 5 },
  {
    given: forcibly,
    set: 'diskSpaceCleanForciblyRatio=40',
    look: deleted,
    before: 0,
    now: 5,
  },
  {
    given: 'diskSpaceCleanForciblyRatio=40',
    set: forcibly,
    look: deleted,
    before: 0,
    now: 5,
  },
  { given: forcibly, set: shared, look: deleted, before: 0, now: 5 },
  {
    given: `${forcibly}\n${shared}`,
    set: 'logicalDiskSpaceCleanForciblyThreshold=100',
    look: deleted,
    before: 5,
    now: 0,
  },
  { set: 'diskSpaceWarningLevelRatio=40', look: sendHalfFull, before: 0, now: 14 },
].map((row) => Object.assign({ at: 'small' as const }, row));
