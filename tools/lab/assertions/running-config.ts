import { RequestCode } from '../../../reference-impl/remoting/codes.ts';
import type { PlannedServer } from '../cluster/plan-servers.ts';
import { ConditionFailure, Inconclusive } from '../../base/errors.ts';
import type { Role } from '../settings/role.ts';
import type { Trial } from '../trial/trial.ts';

const getConfig: Record<Role, number> = {
  namesrv: RequestCode.GET_NAMESRV_CONFIG,
  controller: RequestCode.GET_CONTROLLER_CONFIG,
  broker: RequestCode.GET_BROKER_CONFIG,
};

export async function assertRunningSetting(trial: Trial, role: Role, key: string, value: string): Promise<void> {
  const servers = trial.cluster.running(role);
  if (servers.length === 0) throw new Inconclusive(`Nothing was checked: no ${role} runs.`);
  for (const server of servers) {
    const actual = (await reportedConfig(trial, server)).get(key);
    if (actual !== value)
      throw new ConditionFailure(`${server.name} has ${key}=${actual}, not ${value}.`, {
        id: 'running-setting',
        fields: { key, seen: String(actual) },
      });
  }
  trial.observe(key, value, `${servers.map(({ name }) => name).join(', ')}: ${key}=${value}`);
}

async function reportedConfig(trial: Trial, server: PlannedServer): Promise<ReadonlyMap<string, string>> {
  const { code, remark, body } = await trial.ask(server, { code: getConfig[server.role] });
  if (code !== 0) throw new ConditionFailure(`${server.name} did not return its configuration: ${code} ${remark}`);
  const lines = (body?.toString() ?? '').split('\n').filter((line) => line.includes('='));
  return new Map(lines.map((line) => [line.slice(0, line.indexOf('=')), line.slice(line.indexOf('=') + 1)]));
}
