import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { cpSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { projectRoot } from '../../../base/paths/project-root.ts';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { skipWithout } from '../../../lab/machine/needs.fixture.ts';
import { explain, type Incident } from '../explain.ts';
import { incidentJson } from '../output/json.ts';
import { verboseText } from './text.fixture.ts';

const golden = path.join(projectRoot, 'golden/logs/5.3.3');
const skip = await skipWithout('tar', 'zip');
/** The only log that shows the loss of messages. */
const store = 'broker-a-1/rocketmqlogs/store.log';

/** Runs `script` in a copy of the golden logs, and explains what it leaves in ../out. */
async function explainPacked(script: string): Promise<Incident> {
  await using folder = await temporaryFolder();
  const cwd = path.join(folder.path, 'logs');
  cpSync(golden, cwd, { recursive: true });
  execFileSync('sh', ['-ec', `mkdir ../out; ${script}`], { cwd });
  return await explain([path.join(folder.path, 'out')]);
}

const lossLines = ({ groups }: Incident) => groups[0]!.losses.flatMap(({ places }) => places.map(({ line }) => line));
const plain = await explain([golden]);
const sparse = `mv ${store} ../text; truncate -s 1M ${store}; cat ../text >> ${store}`;

for (const [form, script] of Object.entries({
  'concatenated tar archives': 'for host in */; do tar cf - $host; done | gzip > ../out/a.tgz',
  'a tar archive in V7 format': 'tar cf ../out/a.tar --format=v7 */',
  'a sparse member in pax format': `${sparse}; tar cSf ../out/a.tar --format=pax */`,
  'a ZIP64 archive': 'zip -qr -fz ../out/a.zip */',
  'a zip archive with .. in its names': 'zip -qr ../out/a.zip ../logs/*/',
}))
  test(`the timeline is read completely from ${form}`, { skip }, async () => {
    const incident = await explainPacked(script);
    assert.deepEqual([incident.problems, incident.groups[0]!.terms.length], [[], 3]);
    assert.deepEqual(lossLines(incident), lossLines(plain));
  });

for (const [form, script, reason] of [
  ['a symbolic link in a tar archive', `ln -sf /none ${store}; tar cf ../out/a.tar */`, 'it is a link'],
  ['a symbolic link in a zip archive', `ln -sf /none ${store}; zip -qry ../out/a.zip */`, 'it is a link'],
  ['a sparse member in GNU format', `${sparse}; tar cSf ../out/a.tar --format=gnu */`, 'it is a sparse'],
  ['an encrypted member', `zip -qr ../out/a.zip */; zip -q -P example ../out/a.zip ${store}`, 'it is encrypted'],
  ['a member compressed with xz', String.raw`printf '\3757zXZ\0' > ${store}; tar cf ../out/a.tar */`, 'unpack it'],
  [
    'a member with a wrong CRC',
    `echo intact >> ${store}; zip -qr0 ../a.zip */; LC_ALL=C sed 's/^intact$/broken/' ../a.zip > ../out/a.zip`,
    'its checksum is wrong',
  ],
] as const)
  test(`${form} is named, and the other members are read`, { skip }, async () => {
    const incident = await explainPacked(script);
    assert.equal(incident.groups[0]!.terms.length, 3);
    assert.match(verboseText(incident), new RegExp(`\nNot recognized\n {2}a\\.\\w+/${store} [^:]*: ${reason}`));
  });

test('members that are not logs are named, all of them in JSON', { skip }, async () => {
  const incident = await explainPacked('touch $(seq 10 21); tar cf ../out/a.tar ?? */');
  assert.match(verboseText(incident), /not read, because the name .*: a\.tar\/10, .* and 2 more/);
  assert.equal(incidentJson(incident).notRead.length, 12);
});

for (const [form, script, said] of [
  ['an encrypted archive', 'zip -qr -P example ../out/a.zip */', /store\.log was not read: it is encrypted/],
  ['a split archive', 'zip -qr0 -s 64k ../out/a.zip */', /a\.z01 was not read[^]*a\.zip was not read/],
  ['an empty log beside an unreadable archive', ': > ../out/a.log; echo 403 > ../out/a.zip', /a\.zip was not read/],
] as const)
  test(`${form} is rejected with the reason, because nothing was read`, { skip }, async () => {
    await assert.rejects(explainPacked(script), { name: 'SetupError', message: said });
  });
