import { setTimeout as delay } from 'node:timers/promises';
import { Then, When } from '@cucumber/cucumber';
import { isSettingTrue } from '../tools/base/input/settings-file.ts';
import { DirectMessages, type ExpectedOutcome } from '../tools/lab/actions/clients/direct-messages.ts';

import { SentBackMessages } from '../tools/lab/actions/clients/sent-back-messages.ts';
import { UnreplicatedWrites, unreplicatedWritesStep } from '../tools/lab/actions/faults/unreplicated-writes.ts';
import { ArmedFaults, armFailpointStep } from '../tools/lab/actions/faults/failpoints.ts';
import { syncStateSetNames } from '../tools/lab/assertions/roles/sync-state-set.ts';
import { resolveRunningServers, resolveServers } from '../tools/lab/trial/who.ts';
import { after, allowedAnywhere, producesMessages, inControllerMode, appliesToBrokers } from './support/after.ts';
import { allOf, declares, traits } from './support/traits.ts';
import type { SwitchlabWorld } from './support/world.ts';
import type { SendKindName } from '../tools/lab/traffic/writes/writes.ts';

const directMessages = 'the master is sent 1 direct message';
const timerMessages = 'the master is sent 1 direct message with a timer of 5 s';
const sentBack = 'a consumer sends the next direct message back to the master';
const afterDirect = after(directMessages);
const sendsMessages = declares({ gives: [directMessages] }, appliesToBrokers, producesMessages);
const sendsTimers = declares({ gives: [timerMessages] }, sendsMessages);

const ways = { 'is sent': 'send', 'alone stores': 'storeAlone' } as const;

for (const [verb, way] of Object.entries(ways)) {
  When(
    `{who} ${verb} {int} direct message(s)`,
    sendsMessages,
    async function (this: SwitchlabWorld, who: string, count: number) {
      for (const server of await resolveRunningServers(this.trial, who))
        await this.trial.with(DirectMessages)[way](server, { count, kind: 'ordinary' });
    },
  );

  When(
    `{who} ${verb} {int} direct message(s) with a timer of {int} s`,
    declares({ needsRelease5: true }, sendsTimers),
    async function (this: SwitchlabWorld, who: string, count: number, seconds: number) {
      for (const server of await resolveRunningServers(this.trial, who))
        await this.trial.with(DirectMessages)[way](server, { count, kind: 'timer', dueInMs: seconds * 1000 });
    },
  );
}

When(
  '{who} is sent {int} direct {messageKind} message(s)',
  traits(
    (_who: string, _count: number, kind: SendKindName) => (kind === 'timer' ? { needsRelease5: true } : {}),
    sendsTimers,
  ),
  async function (this: SwitchlabWorld, who: string, count: number, kind: SendKindName) {
    for (const server of await resolveRunningServers(this.trial, who))
      await this.trial.with(DirectMessages).send(server, { count, kind });
  },
);

Then(
  'a direct {messageKind} message to {who} {sendEnd}',
  sendsTimers,
  async function (this: SwitchlabWorld, kind: SendKindName, who: string, end: ExpectedOutcome['kind']) {
    for (const server of await resolveServers(this.trial, who))
      await this.trial.with(DirectMessages).send(server, { count: 1, kind }, { kind: end });
  },
);

Then(
  'a direct {messageKind} message to {who} is refused with code {int}',
  sendsTimers,
  async function (this: SwitchlabWorld, kind: SendKindName, who: string, code: number) {
    for (const server of await resolveServers(this.trial, who))
      await this.trial.with(DirectMessages).send(server, { count: 1, kind }, { kind: 'refused', code });
  },
);

When('that timer expires', after(timerMessages), async function (this: SwitchlabWorld) {
  await this.trial.with(DirectMessages).awaitDue();
});

When('the scenario waits for {int} ms', allowedAnywhere, async (ms: number) => {
  await delay(ms);
});

When('the scenario waits for {int} s', allowedAnywhere, async (seconds: number) => {
  await delay(seconds * 1000);
});

When('{int} second(s) pass(es)', allowedAnywhere, async (seconds: number) => {
  await delay(seconds * 1000);
});

Then(
  'the log of the master is longer than that of its slave',
  declares({ gives: [unreplicatedWritesStep], least: { broker: 2 } }, inControllerMode),
  async function (this: SwitchlabWorld) {
    await this.trial.with(UnreplicatedWrites).awaitMasterAhead();
  },
);

Then(
  '{who} has overwritten what it alone stored',
  allOf(appliesToBrokers, afterDirect),
  async function (this: SwitchlabWorld, who: string) {
    for (const server of await resolveRunningServers(this.trial, who))
      await this.trial.with(DirectMessages).awaitOverwritten(server);
  },
);

Then(
  '{who} delivers the direct messages',
  allOf(appliesToBrokers, afterDirect),
  async function (this: SwitchlabWorld, who: string) {
    for (const server of await deliveringServers(this, who))
      await this.trial.with(DirectMessages).assertDeliveredBy(server);
  },
);

/**
 * Returns the running servers that `who` names, which are expected to deliver the direct messages. A broker of another
 * group receives an acting master's messages only by forwarding (`enableRemoteEscape`), so in that case the server
 * under test must support `@remote-escape`.
 */
async function deliveringServers(world: SwitchlabWorld, who: string) {
  const { cluster, replicas } = world.trial;
  const servers = await resolveRunningServers(world.trial, who);
  const forwards = replicas.some((replica) => isSettingTrue(cluster.configOf(replica).enableRemoteEscape));
  if (forwards && servers.some((server) => !world.trial.isReplica(server)))
    await world.assertSupported(['@remote-escape']);
  return servers;
}

const watches = {
  'delivers the direct messages within': 'awaitDeliveredBy',
  'delivers none of the latest direct messages for': 'assertWithheldBy',
} as const;

for (const [text, watch] of Object.entries(watches))
  Then(
    `{who} ${text} {int} s`,
    allOf(appliesToBrokers, afterDirect),
    async function (this: SwitchlabWorld, who: string, seconds: number) {
      const servers = await deliveringServers(this, who);
      await Promise.all(servers.map((server) => this.trial.with(DirectMessages)[watch](server, seconds * 1000)));
    },
  );

// This step has two accepted outcomes. A master that begins a new epoch when it restarts is the only member of the
// SyncStateSet, and may deliver its whole log. Any other master must withhold the latest messages.
Then(
  'the master is alone in a new epoch, or reaches that failpoint and delivers none of the latest direct messages for {int} s',
  allOf(inControllerMode, after(armFailpointStep, directMessages)),
  async function (this: SwitchlabWorld, seconds: number) {
    const { trial } = this;
    const { masterEpoch } = await trial.record();
    const members = await syncStateSetNames(trial);
    if (masterEpoch > 1 && members.length === 1) return await trial.with(ArmedFaults).withdrawLast();
    await trial.with(ArmedFaults).awaitLast();
    await trial.with(DirectMessages).assertWithheldBy(await trial.master(), seconds * 1000);
  },
);

When(
  'a consumer sends the next direct message back to {who}',
  declares({ gives: [sentBack] }, appliesToBrokers, afterDirect),
  async function (this: SwitchlabWorld, who: string) {
    for (const server of await resolveRunningServers(this.trial, who))
      await this.trial.with(SentBackMessages).sendBackNext(server);
  },
);

Then(
  '{who} delivers every accepted retry',
  allOf(appliesToBrokers, after(sentBack)),
  async function (this: SwitchlabWorld, who: string) {
    for (const server of await resolveRunningServers(this.trial, who))
      await this.trial.with(SentBackMessages).assertRedeliveredBy(server);
  },
);
