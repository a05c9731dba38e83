import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { temporaryFolder } from '../../../../lab/machine/folders.ts';
import { readPlan } from '../../../../lab/upgrade/plan-file.ts';
import { generalRunbookNotes } from './notes.ts';
import { sampleServers } from '../../testing/samples.fixture.ts';

test('in controller mode, the notes say to look up the current masters and to start each server as its previous user', () => {
  const notes = generalRunbookNotes(readPlan('rolling-restart'), { servers: sampleServers(['production']) });
  assert.equal(notes.length, 2);
  assert.match(notes[0]!, /current master of each group with mqadmin getSyncStateSet/);
  assert.match(notes[1]!, /^Start each server as the user who ran it before/);
});

test('a broker whose host is unknown gets its name as host and the default port', async () => {
  await using folder = await temporaryFolder();
  const file = path.join(folder.path, 'broker-x.conf');
  const listed = 'namesrvAddr = mq-ns-1.example.com:9876';
  writeFileSync(file, `brokerName = x\n${listed}\nstorePathRootDir = /data/store\n`);
  writeFileSync(path.join(folder.path, 'namesrv.conf'), 'listenPort = 9876\n');
  const servers = sampleServers(['.'], { base: folder.path });
  const broker = servers.find(({ role }) => role === 'broker')!;
  assert.equal(broker.address, 'broker-x:10911');
  assert.equal(broker.isHostKnown, false);
});
