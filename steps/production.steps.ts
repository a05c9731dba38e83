import { Given, When } from '@cucumber/cucumber';
import { prometheusExporterSettings } from '../tools/lab/assertions/controllers/controller-metrics.ts';
import { fillSingleQueue } from '../tools/lab/assertions/replication/copied-queue.ts';
import { ForwardedTimers } from '../tools/lab/assertions/messages/forwarded-timers.ts';
import { makeRecord, stepRecords } from '../tools/lab/assertions/metadata/records/step-records.ts';
import { ManyTopicsCopyCheck } from '../tools/lab/assertions/metadata/many-topics.ts';
import { settingPrerequisite } from '../tools/lab/settings/step-traits.ts';
import { after, beforeCluster } from './support/after.ts';
import { declares } from './support/traits.ts';
import type { SwitchlabWorld } from './support/world.ts';

When(
  '{int} topics are created',
  declares({ gives: ['100 topics are created'] }),
  async function (this: SwitchlabWorld, count: number) {
    await this.trial.with(ManyTopicsCopyCheck).create(count);
  },
);

const timers = 'timer messages that the slave has copied';

Given(
  timers,
  declares({ least: { group: 2 }, needs: [settingPrerequisite('broker', 'enableSlaveActingMaster')] }),
  async function (this: SwitchlabWorld) {
    await this.trial.with(ForwardedTimers).send();
  },
);

When('these timer messages become overdue', after(timers), async function (this: SwitchlabWorld) {
  await this.trial.with(ForwardedTimers).becomeOverdue();
});

Given('a queue whose messages the slave has copied', async function (this: SwitchlabWorld) {
  await fillSingleQueue(this.trial);
});

When(
  'a consumer group of a light message queue commits an offset',
  declares({ needsRelease5: true, needs: [settingPrerequisite('broker', 'enableLmq')] }),
  async function (this: SwitchlabWorld) {
    await makeRecord(this.trial, stepRecords.lightOffset);
  },
);

Given('a single controller that exports metrics', beforeCluster, async function (this: SwitchlabWorld) {
  this.set('controller', await prometheusExporterSettings());
});
