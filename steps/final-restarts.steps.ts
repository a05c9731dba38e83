import { When } from '@cucumber/cucumber';
import { disconnectMasterAndKillSuccessor, restartWithTrigger } from '../tools/lab/audit/avoided-faults.ts';
import { afterTraffic, inControllerMode, stopsProducers } from './support/after.ts';
import { allOf, declares, traitsOfFaultOnRole } from './support/traits.ts';
import type { SwitchlabWorld } from './support/world.ts';

const triggers = {
  'a producer writes': 'writes-during-shutdown',
  'timer messages become due': 'timers-during-restart',
} as const;
const ofFinalRestart = allOf(afterTraffic, stopsProducers, inControllerMode);

for (const fault of ['terminated', 'killed'] as const)
  for (const [meanwhile, trigger] of Object.entries(triggers))
    When(
      `all servers are ${fault} and restart while ${meanwhile}`,
      declares({ ...traitsOfFaultOnRole('area', `all ${fault}`), kills: 'every server' }, ofFinalRestart),
      async function (this: SwitchlabWorld) {
        await restartWithTrigger(this.trial, fault, trigger);
      },
    );

When(
  'the master is disconnected and returns, and then its successor is killed and returns',
  declares({ ...traitsOfFaultOnRole('master', 'succession'), kills: 'the second master' }, ofFinalRestart),
  async function (this: SwitchlabWorld) {
    await disconnectMasterAndKillSuccessor(this.trial);
  },
);
