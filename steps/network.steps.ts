import { When } from '@cucumber/cucumber';
import { joinWithLostResponse } from '../tools/lab/actions/faults/lost-response.ts';
import {
  freezeLinksBriefly,
  networkCutStep,
  Partition,
  type PartitionShape,
} from '../tools/lab/actions/faults/partition.ts';
import { faultTargetKind, resolveOneServer } from '../tools/lab/trial/who.ts';
import { afterFault, inControllerMode, appliesToSlaves, needsControllers } from './support/after.ts';
import { declares, traitsOfFaultOnRole, traits } from './support/traits.ts';
import type { SwitchlabWorld } from './support/world.ts';

const cutsNetwork = declares({ gives: [networkCutStep] });

When(
  'the network from {who} to {who} is cut',
  traits(
    (from: string, to: string) =>
      traitsOfFaultOnRole('network', `cut from ${faultTargetKind(from)} to ${faultTargetKind(to)}`),
    cutsNetwork,
  ),
  async function (this: SwitchlabWorld, from: string, to: string) {
    await this.trial.with(Partition).cut(from, to);
  },
);

When(
  'controllers and brokers {shape}',
  traits((shape: PartitionShape) => traitsOfFaultOnRole('network', shape), cutsNetwork, needsControllers),
  async function (this: SwitchlabWorld, shape: PartitionShape) {
    await this.trial.with(Partition).form(shape);
  },
);

When(
  'the network is restored',
  declares({ needs: [networkCutStep], instead: 'they come back' }),
  async function (this: SwitchlabWorld) {
    await this.trial.with(Partition).heal();
  },
);

When(
  'the network to the {peer} is cut for a moment',
  traits((peer: 'namesrv' | 'controller') => traitsOfFaultOnRole('network', `cut briefly to ${peer}`)),
  async function (this: SwitchlabWorld, peer: 'namesrv' | 'controller') {
    await freezeLinksBriefly(this.trial, peer);
  },
);

When(
  '{who} comes back while the master receives nothing from the controllers',
  traits(() => traitsOfFaultOnRole('master', 'no-answers'), afterFault, inControllerMode, appliesToSlaves),
  async function (this: SwitchlabWorld, who: string) {
    const slave = await resolveOneServer(this.trial, who);
    await joinWithLostResponse(this.trial, slave);
  },
);
