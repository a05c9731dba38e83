import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readPolicies } from './account-bodies.ts';
import { findDecidingAclEntry } from './decide.ts';

/** Whether a user with these entries, such as `Allow Topic:a* 10.0.0.0/8`, may publish to topic `abcd`. */
function mayPublish(entries: readonly string[], address = '10.1.2.3', isForwarded = false): boolean {
  const policies = readPolicies([
    {
      entries: entries.map((entry) => {
        const [decision, resource, ...sourceIps] = entry.split(' ');
        return { decision, resource, sourceIps, actions: ['Pub'] };
      }),
    },
  ]);
  const asked = { type: 'Topic', name: 'abcd', actions: ['Pub'] } as const;
  const entry = findDecidingAclEntry({ username: 'u', policies }, asked, { address, isForwarded });
  return entry?.decision === 'Allow';
}

test('an ACL entry applies only to its source addresses and networks', () => {
  const allow = 'Allow Topic:abcd 10.1.0.0/16 ::1 fd00::/8';
  assert.equal(mayPublish([allow]), true);
  assert.equal(mayPublish([allow], '10.2.0.1'), false);
  assert.equal(mayPublish([allow], '::1'), true);
  assert.equal(mayPublish([allow], 'fd12::7'), true);
  assert.equal(mayPublish([allow], 'fe80::7'), false);
  assert.equal(mayPublish(['Allow *', 'Deny Topic:abcd 10.1.2.3']), false);
});

test('an address from a PROXY header matches Deny entries but never Allow entries', () => {
  assert.equal(mayPublish(['Allow Topic:abcd 10.1.2.3'], '10.1.2.3', true), false);
  assert.equal(mayPublish(['Allow Topic:abcd'], '10.1.2.3', true), true);
  assert.equal(mayPublish(['Allow *', 'Deny Topic:abcd 10.1.2.3'], '10.1.2.3', true), false);
});

test('a resource pattern matches by type and by literal name or prefix', () => {
  for (const resource of ['*', 'Topic:*', 'topic:abcd', 'Topic:ab*'])
    assert.equal(mayPublish([`Allow ${resource}`]), true);
  for (const resource of ['Group:*', 'Topic:abc', 'Topic:abcd.*', 'Cluster:abcd'])
    assert.equal(mayPublish([`Allow ${resource}`]), false, resource);
});
