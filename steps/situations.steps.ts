import { Given } from '@cucumber/cucumber';
import { PendingMessages } from '../tools/lab/actions/clients/pending-messages.ts';
import {
  assertPreconditionReached,
  assumeFirstEpoch,
  assumeInSyncStateSet,
  assumeLongerLog,
} from '../tools/lab/assertions/situations.ts';
import { resolveServers } from '../tools/lab/trial/who.ts';
import { afterLostMaster, inControllerMode, appliesToOneReplica, appliesToReplicas } from './support/after.ts';
import { allOf } from './support/traits.ts';
import type { SwitchlabWorld } from './support/world.ts';

Given('provided that the group is still in its first epoch', inControllerMode, async function (this: SwitchlabWorld) {
  await assumeFirstEpoch(this.trial);
});

Given(
  'provided that {who} has not left the SyncStateSet',
  allOf(inControllerMode, appliesToReplicas),
  async function (this: SwitchlabWorld, who: string) {
    for (const server of await resolveServers(this.trial, who)) await assumeInSyncStateSet(this.trial, server);
  },
);

Given(
  'provided that {who} has messages that {who} lacks',
  appliesToOneReplica,
  async function (this: SwitchlabWorld, first: string, second: string) {
    const [longer] = await resolveServers(this.trial, first);
    const [shorter] = await resolveServers(this.trial, second);
    assumeLongerLog(this.trial, longer!, shorter!);
  },
);

Given('provided that a timer message was pending at that fault', afterLostMaster, function (this: SwitchlabWorld) {
  const isPending = this.trial.with(PendingMessages).isTimerPendingAt(this.trial.faults.lostMaster.server);
  assertPreconditionReached(isPending, 'every timer message was delivered before the master was lost');
});
