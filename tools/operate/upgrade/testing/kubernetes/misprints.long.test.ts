import assert from 'node:assert/strict';
import { test } from 'node:test';
import { executeAndRollBack } from '../stand-ins/execution.fixture.ts';
import { without, withoutLines } from '../stand-ins/misprints.fixture.ts';
import type { Misprint } from '../stand-ins/operator.fixture.ts';
import { slowKubernetes } from './cluster.fixture.ts';
import { deletingClaims, onControlPlane, withDledger, withFixedRoles, withOperator } from './sites.fixture.ts';

const withoutNamespace: Misprint = (part) => [
  part.kind === 'command' && part.argv.includes('delete') ? { ...part, argv: part.argv.toSpliced(1, 2) } : part,
];

/** Each row has a description of the fault, the site, the change to the runbook, and the expected failure. */
const faults = [
  [
    'keeps the old image in the manifest',
    withFixedRoles,
    withoutLines(/image:/),
    /Step 3: namesrv-0 runs on 4\.9\.7 instead of 5\.3\.3\./,
  ],
  [
    'omits the namespace',
    withFixedRoles,
    withoutNamespace,
    /Step 1: Error from server \(NotFound\): pods "namesrv-0" not found/,
  ],
  [
    'leaves rolling updates on',
    withFixedRoles,
    without('patch'),
    /Step \d: namesrv-1 was stopped, but is not part of the step\./,
  ],
  [
    'lets the StatefulSet delete its claim',
    deletingClaims,
    withoutLines(/whenScaled/),
    /Step 6: broker-a-slave-0 would come back after the recreation of its container without its store\./,
  ],
  [
    'does not wait until the old pod is gone',
    { ...withDledger, setUp: slowKubernetes(60_000, 'mq.yaml') },
    without('--for=delete'),
    /step \d+ passes .*switchlab-old-pod=broker-\d.* Last seen: FAIL: stopped/,
  ],
  [
    "leaves the operator's allowRestart on",
    withOperator,
    withoutLines(/allowRestart/),
    /Step 1: The operator restarts every broker/,
  ],
] as const;

for (const [fault, site, misprint, failure] of faults)
  test(`a runbook that ${fault} is detected`, onControlPlane, async () => {
    await assert.rejects(executeAndRollBack({ ...site, misprint }), failure);
  });
