import { Given, Then, When } from '@cucumber/cucumber';
import { injectFaultIntoAll } from '../tools/lab/actions/faults/faults.ts';
import { LargeMessages } from '../tools/lab/actions/clients/large-messages.ts';
import { UnreplicatedWrites } from '../tools/lab/actions/faults/unreplicated-writes.ts';
import { deleteOldMessages } from '../tools/lab/actions/operator.ts';
import { PendingMessages } from '../tools/lab/actions/clients/pending-messages.ts';
import { PinnedProducer } from '../tools/lab/actions/clients/pinned-producer.ts';
import { sendInPieces } from '../tools/lab/actions/clients/sliced-producer.ts';
import { StoreHandover } from '../tools/lab/actions/store-handover.ts';
import {
  assertNothingLost,
  assertOnlyFirstMasterLoses,
  assertOnlyTailLost,
  assertOnlyUnreplicatedLost,
} from '../tools/lab/assertions/messages/acknowledged-messages.ts';
import { noLoss } from '../tools/lab/assertions/messages/message-evidence.ts';
import * as answers from '../tools/lab/assertions/messages/send-outcomes.ts';
import {
  assertNoRoute,
  awaitGroupOnline,
  awaitTraffic,
  awaitTrafficOlderThanLag,
} from '../tools/lab/assertions/roles/group.ts';
import { awaitTopicOnReplicas } from '../tools/lab/assertions/replication/replica-logs.ts';
import { awaitLeaveSet } from '../tools/lab/assertions/roles/sync-state-set.ts';
import type { OutcomeKind } from '../tools/lab/judge/history/ledger.ts';
import { serversOf } from '../tools/lab/trial/who.ts';
import { assertDeliveredWereFlushed, assertUnflushed } from '../tools/lab/assertions/messages/flushed-messages.ts';
import { after, afterFault, afterLostMaster, afterTraffic } from './support/after.ts';
import { traits } from './support/traits.ts';
import type { SwitchlabWorld } from './support/world.ts';

const afterOwnProducer = after('a producer that knows only the master');
const afterLargeMessages = after('producers that send large messages as fast as they can');

Given(
  'producers and consumers work',
  traits(() => ({ hasTraffic: true })),
  async function (this: SwitchlabWorld) {
    if (!this.trial.hasTraffic) await awaitGroupOnline(this.trial);
    await awaitTraffic(this.trial);
  },
);

Given(
  'producers and consumers start',
  traits(() => ({ hasTraffic: true })),
  async function (this: SwitchlabWorld) {
    // Starting traffic again would replace the ledger, and the messages in the first ledger would go unchecked.
    await (this.trial.hasTraffic ? this.trial.traffic.startProducing() : this.trial.startTraffic());
  },
);

Given('an old producer and an old consumer at work', async function (this: SwitchlabWorld) {
  await awaitGroupOnline(this.trial);
  await this.trial.startTraffic(['old']);
  await awaitTraffic(this.trial);
});

Given(
  'producers and consumers work for longer than replication may lag',
  traits(() => ({ hasTraffic: true })),
  async function (this: SwitchlabWorld) {
    if (!this.trial.hasTraffic) await awaitGroupOnline(this.trial);
    await awaitTrafficOlderThanLag(this.trial);
  },
);

Given('a producer that knows only {who}', afterTraffic, async function (this: SwitchlabWorld, who: string) {
  const [server] = await serversOf(this.trial, who);
  await this.trial.with(PinnedProducer).pinTo(server!);
});

Given('producers that send large messages as fast as they can', afterTraffic, async function (this: SwitchlabWorld) {
  await this.trial.with(LargeMessages).start();
});

Given('messages that only the master has', afterTraffic, async function (this: SwitchlabWorld) {
  await awaitTopicOnReplicas(this.trial);
  const slaves = await injectFaultIntoAll(this.trial, ['a slave'], 'killed');
  await awaitLeaveSet(this.trial, slaves);
  await this.trial.traffic.awaitAcknowledged();
  await this.trial.with(UnreplicatedWrites).grow(1);
});

When('the large messages stop', afterLargeMessages, async function (this: SwitchlabWorld) {
  await this.trial.with(LargeMessages).stop();
});

When('producers stop', afterTraffic, async function (this: SwitchlabWorld) {
  // Later steps query the slaves, and must not fail merely because a slave has not copied the topic yet.
  if (this.trial.isElected) await awaitTopicOnReplicas(this.trial);
  await this.trial.traffic.stopProducing();
});

When('the master deletes old messages', async function (this: SwitchlabWorld) {
  await deleteOldMessages(this.trial, await this.trial.master());
});

Then('producers find no route', async function (this: SwitchlabWorld) {
  await assertNoRoute(this.trial);
});

Then('sends {outcome}', afterTraffic, async function (this: SwitchlabWorld, outcome: OutcomeKind) {
  await answers.awaitSendOutcome(this.trial, outcome);
});

Then('sends keep ending with {word}', afterTraffic, async function (this: SwitchlabWorld, outcome: OutcomeKind) {
  await answers.assertSendOutcomeStays(this.trial, outcome);
});

Then('sends that arrive in small pieces are acknowledged', afterTraffic, async function (this: SwitchlabWorld) {
  await sendInPieces(this.trial);
});

Then('no send is acknowledged', afterTraffic, async function (this: SwitchlabWorld) {
  await answers.assertNoSendAcknowledged(this.trial);
});

Then('sends stall for haMaxTimeSlaveNotCatchup and one check', afterFault, async function (this: SwitchlabWorld) {
  await answers.assertSendsStallAsConfigured(this.trial);
});

Then('sends do not wait for {who}', afterFault, async function (this: SwitchlabWorld, who: string) {
  const [server] = await serversOf(this.trial, who);
  await answers.assertSendsDoNotWaitFor(this.trial, server!);
});

Then(
  'sends are refused with code {int} and {string}',
  afterTraffic,
  async function (this: SwitchlabWorld, code: number, text: string) {
    await answers.assertSendsRefused(this.trial, code, text);
  },
);

Then('no refused message is stored', afterTraffic, async function (this: SwitchlabWorld) {
  await answers.assertNotStored(this.trial, 'refused');
});

Then(
  'messages that ended with {word} are delivered',
  afterTraffic,
  async function (this: SwitchlabWorld, outcome: OutcomeKind) {
    await answers.assertDelivered(this.trial, outcome);
  },
);

Then('consumers get no message that {who} lacks', afterFault, async function (this: SwitchlabWorld, who: string) {
  const [server] = await serversOf(this.trial, who);
  await answers.assertUndeliveredWhileInSet(this.trial, server!);
});

Then('its commit log has every message that it acknowledged', afterLostMaster, function (this: SwitchlabWorld) {
  assertUnflushed(this.trial, false);
});

Then('its commit log lacks messages that it acknowledged', afterLostMaster, function (this: SwitchlabWorld) {
  assertUnflushed(this.trial, true);
});

Then('its commit log has every message that it gave to a consumer', afterLostMaster, function (this: SwitchlabWorld) {
  assertDeliveredWereFlushed(this.trial);
});

Then('no acknowledged message is lost', afterTraffic, async function (this: SwitchlabWorld) {
  await assertNothingLost(this.trial, noLoss, this.laterSentences.length === 0);
});

Then('only messages of the first master are lost', afterLostMaster, async function (this: SwitchlabWorld) {
  await assertOnlyFirstMasterLoses(this.trial);
});

Then(
  'only messages acknowledged just before the kill are lost, and they are counted',
  afterLostMaster,
  async function (this: SwitchlabWorld) {
    await assertOnlyTailLost(this.trial);
  },
);

Then(
  'only messages that the new master lacked are lost, and they are counted',
  afterLostMaster,
  async function (this: SwitchlabWorld) {
    await assertOnlyUnreplicatedLost(this.trial);
  },
);

Then(
  'that producer gets no acknowledgement, and no consumer gets its messages',
  afterOwnProducer,
  async function (this: SwitchlabWorld) {
    await this.trial.with(PinnedProducer).assertNothingConfirmed(this.trial.faults.lostMaster.doneMs);
  },
);

Then(
  'that producer stops when a stock client must have found the new master',
  afterOwnProducer,
  async function (this: SwitchlabWorld) {
    await this.trial.with(PinnedProducer).stopAfterRouteRefresh();
  },
);

Then('sends of that producer are refused in the end', afterOwnProducer, async function (this: SwitchlabWorld) {
  await this.trial.with(PinnedProducer).assertRefused(this.trial.faults.lostMaster.doneMs);
  await this.trial.with(PinnedProducer).stop();
});

Then(
  'the second broker returns the same messages',
  after('that broker stops, and a broker of the … starts with its store'),
  async function (this: SwitchlabWorld) {
    await this.trial.with(StoreHandover).assertSameMessages();
  },
);

Given('{pending}', async function (this: SwitchlabWorld, messages: string) {
  await this.trial.with(PendingMessages).begin(messages);
});

Then('{pendingEnd}', after('such messages are there'), async function (this: SwitchlabWorld, end: string) {
  await this.trial.with(PendingMessages).end(end);
});

When(
  'clients repeat their successful requests to the new master',
  after('such messages are there, and the master is lost'),
  async function (this: SwitchlabWorld) {
    await this.trial.with(PendingMessages).repeatRequests();
  },
);
