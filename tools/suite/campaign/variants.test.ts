import assert from 'node:assert/strict';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { after, test } from 'node:test';
import { SetupError } from '../../base/errors.ts';
import { projectRoot } from '../../base/paths/project-root.ts';
import type { JournalEntry } from './journal.ts';
import { compareVariants, readConfigVariants } from './variants.ts';
import { fault } from './action.fixture.ts';

const sample = path.join(projectRoot, 'configs/samples/production');
const lossy = mkdtempSync(path.join(tmpdir(), 'lossy-'));
after(() => rmSync(lossy, { recursive: true }));
const added = 'haMaxTimeSlaveNotCatchup = 9000\nflushDiskType = SYNC_FLUSH';
for (const file of readdirSync(sample)) {
  const text = readFileSync(path.join(sample, file), 'utf8');
  writeFileSync(path.join(lossy, file), text.replace(/^allAckInSyncStateSet.*$/m, added));
}

test("a variant takes the group's shape and settings from the files, and names those that it cannot keep", () => {
  const [first, other] = readConfigVariants([sample, lossy]);
  const shared = {
    autoCreateTopicEnable: 'false',
    fileReservedTime: '72',
    timerEnableRetryUntilSuccess: 'true',
    flushDiskType: 'SYNC_FLUSH',
  };
  assert.deepEqual(first!.given, {
    group: 'a group under three controllers',
    settings: { ...shared, allAckInSyncStateSet: 'true' },
    controllers: { enableElectUncleanMaster: 'false', notifyBrokerRoleChanged: 'true' },
    hasLearner: undefined,
  });
  assert.deepEqual(other!.given.settings, { ...shared, haMaxTimeSlaveNotCatchup: '9000' });
  assert.match(first!.notes.at(-1)!, /leaves out: autoCreateSubscriptionGroup, deleteWhen, mappedFileSize\.$/);
  assert.throws(() => readConfigVariants([sample, sample]), SetupError);
  assert.throws(
    () => readConfigVariants([path.join(projectRoot, 'configs/samples/production-4.9')]),
    /controller mode/,
  );
});

test('the comparison shows the failover costs and throughput of each variant', () => {
  const variants = readConfigVariants([sample, lossy]);
  const entries = variants.map(({ given }, i): JournalEntry => {
    const schedule = { ...given, actions: [fault('the master', 'killed')] };
    return { schedule, verdict: 'pass', cause: null, masters: [{ awayMs: 11_000 + i, lost: 7 * i }] };
  });
  const text = compareVariants(variants, entries, new Map([[variants[1]!, 12_345]]));
  const [first, second] = text.split('\n');
  assert.match(first!, /production: Of 1 lost master: none lost messages, 11\.0 s .* at worst\.$/);
  assert.match(second!, /1 lost messages \(at most 7\).* Throughput: 12,345 sends per second\.$/);
});

test('the error for a missing folder suggests a command with the sample files', () => {
  assert.throws(
    () => readConfigVariants(['nowhere']),
    /sample files: npm run campaign -- --conf configs\/samples\/production$/,
  );
});
