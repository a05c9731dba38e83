// Which known issues an operator is offered to accept.
import { test } from 'node:test';
import assert from 'node:assert/strict';
import path from 'node:path';
import { temporaryFolder } from '../../../../lab/machine/folders.ts';
import { writeFiles } from '../containers.fixture.ts';
import { type Reviewed, review } from './procedures.fixture.ts';

test('the loss of a lone master is accepted once, by the name of its issue', async () => {
  await using folder = await temporaryFolder();
  const offered = ({ printed }: Reviewed) =>
    Array.from(printed.matchAll(/^- \{ finding: upgrade\/(\S+),/gm), ([, name]) => name);
  assert.deepEqual(offered(await review('into controller mode')), ['lone-master-acknowledges', 'flush']);
  writeFiles(folder.path, { 'accept.yaml': '- { finding: upgrade/lone-master-acknowledges, reason: we resend }' });
  const accept = path.join(folder.path, 'accept.yaml');
  assert.deepEqual(offered(await review('into controller mode', { accept })), ['flush']);
});

test('an issue that only the old release has can be accepted, because the audit after the rollback can show it', async () => {
  await using folder = await temporaryFolder();
  writeFiles(folder.path, { 'accept.yaml': '- { finding: upgrade/time-lookup-skips-messages, reason: as today }' });
  const { notes } = await review('into controller mode', { accept: path.join(folder.path, 'accept.yaml') });
  assert.match(notes, /^Accepted, upgrade\/time-lookup-skips-messages /m);
});
