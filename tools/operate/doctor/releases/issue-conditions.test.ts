import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Deployment } from '../../../model/deployment/deployment.ts';
import { fixedBroker, type Keys } from '../testing/cluster.fixture.ts';
import { applicableIssuesOf } from './known-issues.ts';

const hasIssue = (id: string, version: string) => (keys: Keys) =>
  applicableIssuesOf(new Deployment([fixedBroker(0, keys, { version })])).some(({ issue }) => issue.id === id);

test("a master's file alone has the issues of replication if its settings imply a slave", () => {
  const losesOffsets = hasIssue('consumer-offsets-not-copied', '5.5.0');
  assert.ok(losesOffsets({ brokerRole: 'SYNC_MASTER' }));
  assert.ok(losesOffsets({ totalReplicas: 2 }));
  assert.ok(losesOffsets({ enableSlaveActingMaster: true }));
  assert.ok(!losesOffsets({ totalReplicas: 1 }));
});

test('an empty value does not count as set', () => {
  const exits = hasIssue('broker-exits-on-authentication-strategy', '5.3.0');
  assert.ok(!exits({ authenticationStrategy: '' }));
  assert.ok(exits({ authenticationStrategy: 'a.Strategy', authorizationStrategy: '' }));
});
