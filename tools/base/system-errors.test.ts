import assert from 'node:assert/strict';
import path from 'node:path';
import { test } from 'node:test';
import { stateRoot } from './paths/own-folders.ts';
import { systemErrorText } from './system-errors.ts';
import { resultsFolder } from './paths/user-folder.ts';

const failed = (code: string, file?: string) => Object.assign(new Error(code), { code, syscall: 'open', path: file });

test('a system error becomes one sentence with the path and how to choose another folder', () => {
  const result = path.join(resultsFolder(), 'run');
  const state = path.join(stateRoot(), 'cluster');
  assert.equal(
    systemErrorText(failed('ENOSPC', result)),
    `The disk of ${result} is full: free some space, or choose another folder with --output.`,
  );
  assert.match(systemErrorText(failed('EACCES', state))!, /no permission for .*cluster: .*set XDG_STATE_HOME/);
  assert.equal(
    systemErrorText(failed('EROFS', '/srv/x')),
    '/srv/x is on a read-only file system: mount it for writing.',
  );
});

test('a failed write without a path names the folder with the least space', () => {
  assert.match(systemErrorText(failed('ENOSPC'))!, /(?:disk of|that holds) \/.*: free some space, or /);
});

test('a system error is found inside a SuppressedError, and other errors yield null', () => {
  const hidden = new SuppressedError(new Error('disposal'), new Error('write', { cause: failed('EDQUOT', '/srv/x') }));
  assert.match(systemErrorText(hidden)!, /^The disk quota for \/srv\/x/);
  for (const other of [failed('ENOENT', '/srv/x'), new TypeError('ours'), null])
    assert.equal(systemErrorText(other), null);
});
