import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ControllerRecordCheck } from './controller-record.ts';
import { assertElectionRefused, electMaster } from '../roles/elect-master.ts';
import type { PlannedServer } from '../../cluster/plan-servers.ts';
import { parseTargets } from '../../targets/targets.ts';
import type { Trial } from '../../trial/trial.ts';
import { Unsupported } from '../../../base/errors.ts';
import { WireLearner } from '../../actions/protocol/wire-learner.ts';

test('steps that need broker ids are unsupported on releases that identify brokers by address', async () => {
  const within = () => ({ deadlineMs: 1_000 });
  const trial = { options: { targets: parseTargets('apache:5.1.0') }, within } as unknown as Trial;
  const server = {} as PlannedServer;
  const attempts = {
    record: () => new ControllerRecordCheck(trial).remember(),
    listing: () => new ControllerRecordCheck(trial).everyControllerListsEveryReplica(),
    election: () => electMaster(trial, server),
    refusal: () => assertElectionRefused(trial, server),
    learner: () => new WireLearner(trial).handshake(),
  };
  for (const [name, attempt] of Object.entries(attempts)) await assert.rejects(attempt, Unsupported, name);
});
