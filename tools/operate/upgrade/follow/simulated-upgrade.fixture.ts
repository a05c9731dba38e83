import assert from 'node:assert/strict';
import { nonLaunchingTarget } from '../../../lab/targets/target.ts';
import { parseOneTarget } from '../../../lab/targets/targets.ts';
import { readPlan } from '../../../lab/upgrade/plan-file.ts';
import { planForServers } from '../testing/planned.fixture.ts';
import type { DeployedServer } from '../site/server.ts';
import { type StepsFile } from '../runbook/steps-file.ts';
import { UpgradeTracker } from './tracker.ts';
import { initialProgress, type UpgradeProgress } from './progress.ts';
import { plainStepsFile } from './plain-steps.fixture.ts';
import { SimulatedCluster } from './simulated-cluster.fixture.ts';

/** Returns the steps of a plan that upgrades these servers from `release` to 5.3.3. */
export async function runbookFor(
  servers: readonly DeployedServer[],
  planName: string,
  release: string,
): Promise<StepsFile> {
  const from = nonLaunchingTarget(parseOneTarget(release));
  const to = nonLaunchingTarget(parseOneTarget('5.3.3'));
  const { script } = await planForServers(servers, planName, to, from);
  return plainStepsFile({ plan: readPlan(planName), from, to }, script);
}

export function simulateUpgrade(
  runbook: StepsFile,
  progress: UpgradeProgress = initialProgress,
  cluster: SimulatedCluster = new SimulatedCluster(runbook),
) {
  const tracker = new UpgradeTracker(runbook, progress);
  /** Polls once. The operator confirms the steps that the cluster has gone past unseen. */
  const poll = () => {
    const now = cluster.poll();
    const messages = [...tracker.update(now).messages];
    while (tracker.progress.unconfirmed !== undefined && tracker.answer())
      messages.push(...tracker.update(now).messages);
    return messages.map(({ text }) => text);
  };
  /** Runs all steps up to and including step `number`. */
  const typeUpTo = (number: number) => {
    poll();
    for (const step of runbook.steps.slice(tracker.done, number)) {
      cluster.runStep(step);
      poll();
      poll();
      // A wait step can take a minute of simulated time.
      for (let i = 0; step.verb === 'wait' && tracker.done < step.number && i < 20; i++) poll();
    }
    assert.equal(tracker.done, number);
  };
  return { tracker, cluster, poll, typeUpTo };
}

export const controllerNames: readonly string[] = ['c1', 'c2', 'c3'];

/** Simulates a cluster in controller mode for a runbook that does not list the controllers. */
export function clusterWithControllers(runbook: StepsFile): SimulatedCluster {
  const controllers = controllerNames.map((name) => {
    return { name, role: 'controller', group: null, address: `${name}:9878`, runs: true, release: runbook.to } as const;
  });
  return new SimulatedCluster({ ...runbook, servers: [...controllers, ...runbook.servers] });
}

export function stepNumberOf({ steps }: StepsFile, verb: string, name: string): number {
  return steps.find((step) => step.verb === verb && step.servers.includes(name))!.number;
}
