import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { systemDisk } from '../../base/disk.ts';
import { toAclInfoBody, toUserInfoBody } from './account-bodies.ts';
import { AccountTables } from './account-tables.ts';

const golden = new URL('../../../golden/acl/databases-5.3.3.tar.gz', import.meta.url).pathname;

const users = [
  { password: '12345678', userStatus: 'enable', userType: 'Super', username: 'super1' },
  { password: 'pass-user01', userStatus: 'enable', userType: 'Normal', username: 'user01' },
  { password: 'changed', userStatus: 'disable', userType: 'Normal', username: 'user02' },
  { password: 'pass-ädmin', userStatus: 'enable', userType: 'Super', username: 'ädmin' },
];

const custom = [
  { actions: ['Pub', 'Sub'], decision: 'Allow', resource: 'Topic:orders', sourceIps: ['127.0.0.1', '10.0.0.0/8'] },
  { actions: ['Sub'], decision: 'Deny', resource: 'Group:bill*', sourceIps: null },
];
const byDefault = [
  { actions: ['Get'], decision: 'Allow', resource: '*', sourceIps: null },
  { actions: ['All'], decision: 'Deny', resource: 'Topic:*', sourceIps: null },
];
const other = { actions: ['Pub'], decision: 'Allow', resource: 'Topic:t', sourceIps: null };
const acls = [
  {
    policies: [
      { entries: custom, policyType: 'Custom' },
      { entries: byDefault, policyType: 'Default' },
    ],
    subject: 'User:user01',
  },
  { policies: [{ entries: [other], policyType: 'Custom' }], subject: 'User:user02' },
];

test('users and ACLs load from the databases of a stopped or killed Apache broker, and survive reopening', (t) => {
  const folder = mkdtempSync(join(tmpdir(), 'accounts-'));
  t.after(() => rmSync(folder, { recursive: true, force: true }));
  execFileSync('tar', ['-xzf', golden, '-C', folder]);
  for (const end of ['stopped', 'killed', 'killed']) {
    const tables = new AccountTables(join(folder, end), systemDisk);
    assert.deepEqual(tables.users().map(toUserInfoBody), users, end);
    assert.deepEqual(tables.acls().map(toAclInfoBody), acls, end);
    tables.close();
  }
});
