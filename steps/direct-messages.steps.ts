import { setTimeout as delay } from 'node:timers/promises';
import { Then, When } from '@cucumber/cucumber';
import { isOn } from '../tools/base/input/settings-file.ts';
import { DirectMessages, type ExpectedOutcome } from '../tools/lab/actions/clients/direct-messages.ts';
import type { DirectKind } from '../tools/lab/actions/clients/direct-kinds.ts';
import { SentBackMessages } from '../tools/lab/actions/clients/sent-back-messages.ts';
import { UnreplicatedWrites, unreplicatedWrites } from '../tools/lab/actions/faults/unreplicated-writes.ts';
import { ArmedFaults, armedFailpoint } from '../tools/lab/actions/faults/failpoints.ts';
import { syncStateSetNames } from '../tools/lab/assertions/roles/sync-state-set.ts';
import { runningServersOf, serversOf } from '../tools/lab/trial/who.ts';
import { after, anywhere, givesMessages, inControllerMode, ofBrokers } from './support/after.ts';
import { allOf, declares, traits } from './support/traits.ts';
import type { SwitchlabWorld } from './support/world.ts';

const directMessages = 'the master is sent 1 direct message';
const timerMessages = 'the master is sent 1 direct message with a timer of 5 s';
const sentBack = 'a consumer sends the next direct message back to the master';
const afterDirect = after(directMessages);
const sendsMessages = declares({ gives: [directMessages] }, ofBrokers, givesMessages);
const sendsTimers = declares({ gives: [timerMessages] }, sendsMessages);

const ways = { 'is sent': 'send', 'alone stores': 'storeAlone' } as const;

for (const [verb, way] of Object.entries(ways)) {
  When(
    `{who} ${verb} {int} direct message(s)`,
    sendsMessages,
    async function (this: SwitchlabWorld, who: string, count: number) {
      for (const server of await runningServersOf(this.trial, who))
        await this.trial.with(DirectMessages)[way](server, { count, kind: 'ordinary' });
    },
  );

  When(
    `{who} ${verb} {int} direct message(s) with a timer of {int} s`,
    declares({ needsRelease5: true }, sendsTimers),
    async function (this: SwitchlabWorld, who: string, count: number, seconds: number) {
      for (const server of await runningServersOf(this.trial, who))
        await this.trial.with(DirectMessages)[way](server, { count, kind: 'timer', dueInMs: seconds * 1000 });
    },
  );
}

When(
  '{who} is sent {int} direct {messageKind} message(s)',
  traits(
    (_who: string, _count: number, kind: DirectKind) => (kind === 'timer' ? { needsRelease5: true } : {}),
    sendsTimers,
  ),
  async function (this: SwitchlabWorld, who: string, count: number, kind: DirectKind) {
    for (const server of await runningServersOf(this.trial, who))
      await this.trial.with(DirectMessages).send(server, { count, kind });
  },
);

Then(
  'a direct {messageKind} message to {who} {sendEnd}',
  sendsTimers,
  async function (this: SwitchlabWorld, kind: DirectKind, who: string, end: ExpectedOutcome['kind']) {
    for (const server of await serversOf(this.trial, who))
      await this.trial.with(DirectMessages).send(server, { count: 1, kind }, { kind: end });
  },
);

Then(
  'a direct {messageKind} message to {who} is refused with code {int}',
  sendsTimers,
  async function (this: SwitchlabWorld, kind: DirectKind, who: string, code: number) {
    for (const server of await serversOf(this.trial, who))
      await this.trial.with(DirectMessages).send(server, { count: 1, kind }, { kind: 'refused', code });
  },
);

When('that timer expires', after(timerMessages), async function (this: SwitchlabWorld) {
  await this.trial.with(DirectMessages).awaitDue();
});

When('the scenario waits for {int} ms', anywhere, async (ms: number) => {
  await delay(ms);
});

When('the scenario waits for {int} s', anywhere, async (seconds: number) => {
  await delay(seconds * 1000);
});

When('{int} second(s) pass(es)', anywhere, async (seconds: number) => {
  await delay(seconds * 1000);
});

Then(
  'the log of the master is longer than that of its slave',
  declares({ gives: [unreplicatedWrites], least: { broker: 2 } }, inControllerMode),
  async function (this: SwitchlabWorld) {
    await this.trial.with(UnreplicatedWrites).awaitMasterAhead();
  },
);

Then(
  '{who} has overwritten what it alone stored',
  allOf(ofBrokers, afterDirect),
  async function (this: SwitchlabWorld, who: string) {
    for (const server of await runningServersOf(this.trial, who))
      await this.trial.with(DirectMessages).awaitOverwritten(server);
  },
);

Then(
  '{who} delivers the direct messages',
  allOf(ofBrokers, afterDirect),
  async function (this: SwitchlabWorld, who: string) {
    for (const server of await deliveringServers(this, who))
      await this.trial.with(DirectMessages).assertDeliveredBy(server);
  },
);

/** A broker of another group gets the messages of an acting master only if the server can forward them. */
async function deliveringServers(world: SwitchlabWorld, who: string) {
  const { cluster, replicas } = world.trial;
  const servers = await runningServersOf(world.trial, who);
  const forwards = replicas.some((replica) => isOn(cluster.configOf(replica).enableRemoteEscape));
  if (forwards && servers.some((server) => !replicas.includes(server))) await world.assertSupported(['@remote-escape']);
  return servers;
}

const watches = {
  'delivers the direct messages within': 'awaitDeliveredBy',
  'delivers none of the latest direct messages for': 'assertWithheldBy',
} as const;

for (const [text, watch] of Object.entries(watches))
  Then(
    `{who} ${text} {int} s`,
    allOf(ofBrokers, afterDirect),
    async function (this: SwitchlabWorld, who: string, seconds: number) {
      const servers = await deliveringServers(this, who);
      await Promise.all(servers.map((server) => this.trial.with(DirectMessages)[watch](server, seconds * 1000)));
    },
  );

// A master that begins a new epoch when it restarts is the only member, and may deliver its whole log.
Then(
  'the master is alone in a new epoch, or reaches that failpoint and delivers none of the latest direct messages for {int} s',
  allOf(inControllerMode, after(armedFailpoint, directMessages)),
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
  declares({ gives: [sentBack] }, ofBrokers, afterDirect),
  async function (this: SwitchlabWorld, who: string) {
    for (const server of await runningServersOf(this.trial, who))
      await this.trial.with(SentBackMessages).sendBackNext(server);
  },
);

Then(
  '{who} delivers every accepted retry',
  allOf(ofBrokers, after(sentBack)),
  async function (this: SwitchlabWorld, who: string) {
    for (const server of await runningServersOf(this.trial, who))
      await this.trial.with(SentBackMessages).assertRedeliveredBy(server);
  },
);
