import { Given, Then, When } from '@cucumber/cucumber';
import { makeWorkloadIdle } from '../tools/lab/actions/clients/idle-workload.ts';
import {
  causeElection,
  type EventDuringHold,
  holdAtFailpoint,
  type FailpointTrigger,
  failpointSituations,
} from '../tools/lab/actions/faults/hold-points.ts';
import { RecoveryCheck, recoveryCheckStep } from '../tools/lab/actions/faults/recovery-check.ts';
import {
  damageText,
  type StoreDamage,
  StoreDamageInjector,
  type StorePart,
} from '../tools/lab/actions/faults/store-damage.ts';
import { startOnUpgradedStores } from '../tools/lab/actions/upgraded-stores.ts';
import { awaitGroupOnline } from '../tools/lab/assertions/roles/group.ts';
import type { Failpoint } from '../tools/lab/faults/failpoint.ts';
import { readTopology } from '../tools/lab/settings/topology.ts';
import { WorkloadCheck } from '../tools/lab/assertions/messages/workload-check.ts';
import { parseExcludedParts } from '../tools/lab/traffic/workload/kinds.ts';
import { resolveServers } from '../tools/lab/trial/who.ts';
import { after, producesMessages, inControllerMode, appliesToReplicas } from './support/after.ts';
import { allOf, declares, traitsOfFaultOnServers, traitsOfFaultOnRole, traits } from './support/traits.ts';
import type { SwitchlabWorld } from './support/world.ts';
import { restartWithEpochFile } from '../tools/lab/actions/faults/replaced-epoch-file.ts';

const afterWorkload = after('the production workload runs');

Given(
  'the production workload runs{without}',
  allOf(declares({ gives: ['the production workload runs'] }), producesMessages),
  async function (this: SwitchlabWorld, without: string | null) {
    await this.trial.with(WorkloadCheck).start(without === null ? [] : parseExcludedParts(without));
  },
);

Given(
  '{group}, with stores of the old release',
  traits((topology: readonly string[]) => ({ topology })),
  async function (this: SwitchlabWorld, parts: readonly string[]) {
    const { group, replicas } = readTopology(...parts).brokers[0]!;
    this.heldBack = Array.from({ length: replicas }, (_, i) => `${group}-${i}`);
    await this.startTrial(parts);
    await startOnUpgradedStores(this.trial);
    await awaitGroupOnline(this.trial);
  },
);

When('the workload is idle', afterWorkload, async function (this: SwitchlabWorld) {
  await makeWorkloadIdle(this.trial);
});

When('the workload sends a burst', afterWorkload, async function (this: SwitchlabWorld) {
  const { workload } = this.trial.with(WorkloadCheck);
  workload.resume();
  await workload.burst();
});

When("a snapshot is taken of each replica's {storePart}", async function (this: SwitchlabWorld, part: StorePart) {
  await this.trial.with(StoreDamageInjector).snapshot(part);
});

When(
  '{who} restarts with {epochFile}',
  traits((who: string) => traitsOfFaultOnServers('another epoch file', who), inControllerMode, appliesToReplicas),
  async function (this: SwitchlabWorld, who: string, text: string) {
    for (const server of await resolveServers(this.trial, who)) await restartWithEpochFile(this.trial, server, text);
  },
);

When(
  '{who} restarts with {damage}',
  traits(
    (who: string, damages: readonly StoreDamage[]) => traitsOfFaultOnServers(damageText(damages), who),
    declares({ kills: '{who}, if a part is older' }),
    appliesToReplicas,
  ),
  async function (this: SwitchlabWorld, who: string, damages: readonly StoreDamage[]) {
    for (const server of await resolveServers(this.trial, who))
      await this.trial.with(StoreDamageInjector).restartWith(server, damages);
  },
);

When(
  '{situation} is held {point}, {crossing}',
  traits(
    (situation: FailpointTrigger, { name }: Failpoint) =>
      traitsOfFaultOnRole(failpointSituations[situation].held, `held@${name}`),
    declares({ kills: 'the server, with "until it is killed"' }),
  ),
  async function (this: SwitchlabWorld, situation: FailpointTrigger, point: Failpoint, crossing: EventDuringHold) {
    await holdAtFailpoint(this.trial, situation, point, crossing);
  },
);

When(
  'an election is forced',
  traits(() => traitsOfFaultOnRole('master', 'replaced by an operator'), inControllerMode),
  async function (this: SwitchlabWorld) {
    await causeElection(this.trial);
  },
);

Then(recoveryCheckStep, afterWorkload, async function (this: SwitchlabWorld) {
  await this.trial.with(RecoveryCheck).run();
});
