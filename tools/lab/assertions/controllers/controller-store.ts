import { existsSync, readdirSync } from 'node:fs';
import { ConditionFailure, Inconclusive } from '../../../base/errors.ts';
import { assertHoldsThroughout } from '../../../base/waiting/until.ts';
import type { PlannedServer } from '../../cluster/plan-servers.ts';
import { probeRequests } from '../../cluster/prepared-process.ts';
import { probeTcpAddress } from '../../machine/probe.ts';
import type { Trial } from '../../trial/trial.ts';

export async function assertHasFilesInStorePath(trial: Trial, controller: PlannedServer): Promise<void> {
  const folder = String(trial.cluster.configOf(controller).controllerStorePath);
  const entries = existsSync(folder) ? readdirSync(folder, { recursive: true, withFileTypes: true }) : [];
  if (!entries.some((entry) => entry.isFile()))
    throw new ConditionFailure(`${controller.name} has no file under its controllerStorePath, ${folder}.`);
}

/** Asserts that nothing responds at the address that this NameServer's file lists for its controller. */
export async function assertRunsNoController(trial: Trial, namesrv: PlannedServer): Promise<void> {
  const listed = trial.cluster.plan.servers.filter(
    ({ role, process }) => role === 'controller' && process === namesrv.process,
  );
  if (listed.length === 0)
    throw new Inconclusive(`Nothing was checked: the file of ${namesrv.name} lists no controller.`);
  const ask = async ({ ports }: PlannedServer) => {
    const { outcome } = await probeTcpAddress({
      address: ports[0].listens,
      question: probeRequests.controller,
      waitMs: 1_000,
    });
    return outcome;
  };
  await assertHoldsThroughout(
    `${namesrv.name} runs no controller`,
    () => Promise.all(listed.map(ask)),
    (outcomes) => !outcomes.includes('answered'),
    trial.within('quiet'),
    () => 'a controller responded at the address in its file',
  );
}
