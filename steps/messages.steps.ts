import { Given, Then, When } from '@cucumber/cucumber';
import { injectFaultIntoAll } from '../tools/lab/actions/faults/faults.ts';
import { LargeMessages } from '../tools/lab/actions/clients/large-messages.ts';
import { UnreplicatedWrites, unreplicatedWritesStep } from '../tools/lab/actions/faults/unreplicated-writes.ts';
import { deleteOldMessages } from '../tools/lab/actions/operator.ts';
import { PendingMessages, prerequisiteGivenStep } from '../tools/lab/actions/clients/pending-messages.ts';
import { PinnedProducer } from '../tools/lab/actions/clients/pinned-producer.ts';
import { sendInPieces } from '../tools/lab/actions/clients/sliced-producer.ts';
import { StoreHandover } from '../tools/lab/actions/store-handover.ts';
import {
  assertNothingLost,
  assertOnlyFirstMasterLoses,
  assertOnlyTailLost,
  assertOnlyUnreplicatedLost,
} from '../tools/lab/assertions/messages/acknowledged-messages.ts';
import { noLossAllowed } from '../tools/lab/assertions/messages/message-evidence.ts';
import {
  isOutcomeOfSlave,
  runCheckNeedingSyncSlave,
  runSendOutcomeCheck,
} from '../tools/lab/assertions/messages/unawaited-slaves.ts';
import * as answers from '../tools/lab/assertions/messages/send-outcomes.ts';
import { assertNoRoute, awaitTraffic, awaitTrafficOlderThanLag } from '../tools/lab/assertions/roles/group.ts';
import { awaitTopicOnReplicas } from '../tools/lab/assertions/replication/replica-logs.ts';
import { awaitLeaveSet } from '../tools/lab/assertions/roles/sync-state-set.ts';
import type { OutcomeKind } from '../tools/lab/judge/history/ledger.ts';
import { assertDeliveredWereFlushed, assertUnflushed } from '../tools/lab/assertions/messages/flushed-messages.ts';
import { type StepTraits, trafficPrerequisites } from '../tools/lab/settings/step-traits.ts';
import { resolveOneServer } from '../tools/lab/trial/who.ts';
import {
  after,
  afterFault,
  afterLostMaster,
  afterMessages,
  afterTraffic,
  producesMessages,
  inControllerMode,
  appliesToBrokers,
  appliesToSlaves,
  startsProducer,
  stopsProducers,
  whileProducing,
} from './support/after.ts';
import { requireGroupOnline } from './support/groups.ts';
import { allOf, declares, traitsOfFaultOnRole, requireWordAmong, traits } from './support/traits.ts';
import type { SwitchlabWorld } from './support/world.ts';

const pinnedProducer = 'a producer that knows only the master';
const afterOwnProducer = after(pinnedProducer);
const pendingMessages = 'a step that starts such messages, as "transactions, some of them open" does';
const outcomes = [
  'SEND_OK',
  'FLUSH_DISK_TIMEOUT',
  'FLUSH_SLAVE_TIMEOUT',
  'SLAVE_NOT_AVAILABLE',
  'refused',
  'unknown',
] satisfies OutcomeKind[];
const ofOutcome = (outcome: string) => requireWordAmong(outcome, outcomes);
const ofExpectedOutcome = (outcome: string): StepTraits =>
  isOutcomeOfSlave(outcome) ? { expectsFailedSends: true } : ofOutcome(outcome);
const afterLargeMessages = after('producers that send large messages as fast as they can');

Given(
  'producers and consumers work',
  traits(() => ({ hasTraffic: true })),
  async function (this: SwitchlabWorld) {
    if (!this.trial.hasTraffic) await requireGroupOnline(this.trial);
    await awaitTraffic(this.trial);
  },
);

Given(
  'producers and consumers start',
  traits(() => ({ hasTraffic: true })),
  async function (this: SwitchlabWorld) {
    // If traffic has already been started, only restart the producers. Starting it again would replace the ledger of
    // sent messages, and the messages in the first ledger would go unchecked.
    await (this.trial.hasTraffic ? this.trial.traffic.startProducing() : this.trial.startTraffic());
  },
);

Given(
  'an old producer and an old consumer at work',
  declares({ gives: trafficPrerequisites, ownsTraffic: true }),
  async function (this: SwitchlabWorld) {
    await requireGroupOnline(this.trial);
    await this.trial.startTraffic(['old']);
    await awaitTraffic(this.trial);
  },
);

Given(
  'producers and consumers work for longer than replication may lag',
  traits(() => ({ hasTraffic: true })),
  async function (this: SwitchlabWorld) {
    if (!this.trial.hasTraffic) await requireGroupOnline(this.trial);
    await awaitTrafficOlderThanLag(this.trial);
  },
);

Given(
  'a producer that knows only {who}',
  declares({ gives: [pinnedProducer] }, appliesToBrokers, startsProducer),
  async function (this: SwitchlabWorld, who: string) {
    const server = await resolveOneServer(this.trial, who);
    await this.trial.with(PinnedProducer).pinTo(server);
  },
);

Given('producers that send large messages as fast as they can', startsProducer, async function (this: SwitchlabWorld) {
  await this.trial.with(LargeMessages).start();
});

Given(
  'messages that only the master has',
  declares(
    {
      gives: [...traitsOfFaultOnRole('slave', 'killed').gives!, unreplicatedWritesStep],
      kills: 'a slave',
      least: { broker: 2 },
    },
    inControllerMode,
    whileProducing,
  ),
  async function (this: SwitchlabWorld) {
    await awaitTopicOnReplicas(this.trial);
    const slaves = await injectFaultIntoAll(this.trial, ['a slave'], 'killed');
    await awaitLeaveSet(this.trial, slaves);
    await this.trial.traffic.awaitAcknowledged();
    await this.trial.with(UnreplicatedWrites).grow(1);
  },
);

When(
  "large messages fill the slave's socket buffers",
  allOf(startsProducer, inControllerMode, appliesToSlaves),
  async function (this: SwitchlabWorld) {
    await this.trial.with(LargeMessages).fillSocketBuffers();
  },
);

When('the large messages stop', afterLargeMessages, async function (this: SwitchlabWorld) {
  await this.trial.with(LargeMessages).stop();
});

When('producers stop', allOf(afterTraffic, stopsProducers), async function (this: SwitchlabWorld) {
  // Later steps query the slaves, and must not fail merely because a slave has not copied the topic yet.
  if (this.trial.isElected) await awaitTopicOnReplicas(this.trial);
  await this.trial.traffic.stopProducing();
});

When('the master deletes old messages', async function (this: SwitchlabWorld) {
  await deleteOldMessages(this.trial, await this.trial.master());
});

Then('producers find no route', declares({ gives: trafficPrerequisites }), async function (this: SwitchlabWorld) {
  await assertNoRoute(this.trial);
});

Then(
  'sends {outcome}',
  traits(
    (outcome: OutcomeKind) => (outcome === 'SEND_OK' ? { awaits: 'master' } : ofExpectedOutcome(outcome)),
    whileProducing,
  ),
  async function (this: SwitchlabWorld, outcome: OutcomeKind) {
    await runSendOutcomeCheck(this.trial, outcome, answers.awaitSendOutcome);
  },
);

Then(
  'sends keep ending with {word}',
  traits(ofExpectedOutcome, whileProducing),
  async function (this: SwitchlabWorld, outcome: OutcomeKind) {
    await runSendOutcomeCheck(this.trial, outcome, answers.assertSendOutcomeStays);
  },
);

Then('sends that arrive in small pieces are acknowledged', afterTraffic, async function (this: SwitchlabWorld) {
  await sendInPieces(this.trial);
});

Then(
  'no send is acknowledged',
  declares({ expectsFailedSends: true }, whileProducing),
  async function (this: SwitchlabWorld) {
    await runCheckNeedingSyncSlave(this.trial, () => answers.assertNoSendAcknowledged(this.trial));
  },
);

Then(
  'sends stall for haMaxTimeSlaveNotCatchup and one check',
  allOf(afterFault, inControllerMode, whileProducing),
  async function (this: SwitchlabWorld) {
    await answers.assertSendsStallAsConfigured(this.trial);
  },
);

Then(
  'sends do not wait for {who}',
  allOf(afterFault, appliesToSlaves, whileProducing),
  async function (this: SwitchlabWorld, who: string) {
    const server = await resolveOneServer(this.trial, who);
    await answers.assertSendsDoNotWaitFor(this.trial, server);
  },
);

Then(
  'sends are refused with code {int} and {string}',
  whileProducing,
  async function (this: SwitchlabWorld, code: number, text: string) {
    await answers.assertSendsRefused(this.trial, code, text);
  },
);

Then('no refused message is stored', afterTraffic, async function (this: SwitchlabWorld) {
  await answers.assertNotStored(this.trial, 'refused');
});

Then(
  'messages that ended with {word} are delivered',
  traits(ofOutcome, afterTraffic),
  async function (this: SwitchlabWorld, outcome: OutcomeKind) {
    await answers.assertDelivered(this.trial, outcome);
  },
);

Then(
  'consumers get no message that {who} lacks',
  allOf(afterFault, inControllerMode, appliesToSlaves, whileProducing),
  async function (this: SwitchlabWorld, who: string) {
    const server = await resolveOneServer(this.trial, who);
    await answers.assertUndeliveredWhileSlaveInSync(this.trial, server);
  },
);

Then(
  'its commit log has every message that it acknowledged',
  allOf(afterLostMaster, afterTraffic),
  function (this: SwitchlabWorld) {
    assertUnflushed(this.trial, false);
  },
);

Then(
  'its commit log lacks messages that it acknowledged',
  allOf(afterLostMaster, afterTraffic),
  function (this: SwitchlabWorld) {
    assertUnflushed(this.trial, true);
  },
);

Then(
  'its commit log has every message that it gave to a consumer',
  allOf(afterLostMaster, afterTraffic),
  function (this: SwitchlabWorld) {
    assertDeliveredWereFlushed(this.trial);
  },
);

Then('no acknowledged message is lost', allOf(afterMessages, stopsProducers), async function (this: SwitchlabWorld) {
  await assertNothingLost(this.trial, noLossAllowed, this.laterSentences.length === 0);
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
  allOf(afterOwnProducer, afterLostMaster),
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

Then(
  'sends of that producer are refused in the end',
  allOf(afterOwnProducer, afterLostMaster),
  async function (this: SwitchlabWorld) {
    await this.trial.with(PinnedProducer).assertRefused(this.trial.faults.lostMaster.doneMs);
    await this.trial.with(PinnedProducer).stop();
  },
);

Then(
  'the second broker returns the same messages',
  after('that broker stops, and a broker of the … starts with its store'),
  async function (this: SwitchlabWorld) {
    await this.trial.with(StoreHandover).assertSameMessages();
  },
);

Given(
  '{pending}',
  traits((begins: string) => ({ gives: [prerequisiteGivenStep(begins), pendingMessages] }), producesMessages),
  async function (this: SwitchlabWorld, messages: string) {
    await this.trial.with(PendingMessages).begin(messages);
  },
);

Then(
  '{pendingEnd}',
  traits((ends: string) => ({ needs: [prerequisiteGivenStep(ends)] }), after(pendingMessages)),
  async function (this: SwitchlabWorld, end: string) {
    await this.trial.with(PendingMessages).end(end);
  },
);

When(
  'clients repeat their successful requests to the new master',
  allOf(after(pendingMessages), afterLostMaster),
  async function (this: SwitchlabWorld) {
    await this.trial.with(PendingMessages).repeatRequests();
  },
);
