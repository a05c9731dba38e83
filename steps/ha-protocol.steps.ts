import { Then, When } from '@cucumber/cucumber';
import { WireLearner } from '../tools/lab/actions/protocol/wire-learner.ts';
import { after, inControllerMode, whileProducing } from './support/after.ts';
import { allOf, declares } from './support/traits.ts';
import type { SwitchlabWorld } from './support/world.ts';

const handshake = 'a learner introduces itself with the documented handshake';
const afterCopy = after('a learner copies the log in the documented frames');

When(handshake, allOf(inControllerMode, whileProducing), async function (this: SwitchlabWorld) {
  await this.trial.with(WireLearner).handshake();
});

When(
  'a learner copies the log in the documented frames',
  declares({ gives: [handshake] }, inControllerMode, whileProducing),
  async function (this: SwitchlabWorld) {
    await this.trial.with(WireLearner).handshake();
    await this.trial.with(WireLearner).copy();
  },
);

Then(
  'the master answers with its log end, its epoch and its epoch list',
  after(handshake),
  async function (this: SwitchlabWorld) {
    await this.trial.with(WireLearner).assertHandshakeResponse();
  },
);

Then('the learner has the log of the master', afterCopy, function (this: SwitchlabWorld) {
  this.trial.with(WireLearner).assertSameLogAsMaster();
});

Then('each frame belongs to one epoch of the master', afterCopy, function (this: SwitchlabWorld) {
  this.trial.with(WireLearner).assertFramesWithinEpochs();
});

Then(
  'no confirm offset is beyond the log end or smaller than the one before',
  afterCopy,
  function (this: SwitchlabWorld) {
    this.trial.with(WireLearner).assertValidConfirmOffsets();
  },
);

Then('the last confirm offset is the end of the log', afterCopy, function (this: SwitchlabWorld) {
  this.trial.with(WireLearner).assertEndConfirmed();
});

Then('the master lists the learner with that log end', afterCopy, async function (this: SwitchlabWorld) {
  await this.trial.with(WireLearner).assertOffsetReportListed();
});
