import { RequestCode } from '../../../../reference-impl/remoting/codes.ts';
import { Inconclusive } from '../../../base/errors.ts';
import { until } from '../../../base/waiting/until.ts';
import type { PlannedServer } from '../../cluster/plan-servers.ts';
import type { Trial } from '../../trial/trial.ts';
import { tableCopyDeadline } from '../replication/replica-logs.ts';

const consumerGroup = 'GID_switched_to_pop';

interface RequestModes {
  readonly messageRequestModeMap: Partial<Record<string, Partial<Record<string, { readonly mode: string }>>>>;
}

/** Switches a consumer group to POP on one broker, as `mqadmin setConsumeMode` does. */
export async function setPopMode(
  trial: Trial,
  server: PlannedServer,
  subscription: { readonly topic: string; readonly consumerGroup: string },
): Promise<void> {
  const body = Buffer.from(JSON.stringify({ ...subscription, mode: 'POP', popShareQueueNum: 0 }));
  const { code, remark } = await trial.ask(server, { code: RequestCode.SET_MESSAGE_REQUEST_MODE, body });
  if (code !== 0) throw new Inconclusive(`${server.name} refuses POP consumers with code ${code}: ${remark}`);
}

export async function switchGroupToPop(trial: Trial): Promise<void> {
  await setPopMode(trial, await trial.master(), { topic: trial.traffic.topic, consumerGroup });
}

export async function awaitGroupInPopMode(trial: Trial, server: PlannedServer): Promise<void> {
  const poll = async () => {
    const { body } = await trial.ask(server, { code: RequestCode.GET_ALL_MESSAGE_REQUEST_MODE });
    const { messageRequestModeMap } = JSON.parse(String(body)) as RequestModes;
    return messageRequestModeMap[trial.traffic.topic]?.[consumerGroup]?.mode ?? 'none';
  };
  await until(
    `${server.name} has the request mode POP for ${consumerGroup}`,
    poll,
    (mode) => mode === 'POP',
    { ...tableCopyDeadline(trial, 'switch'), pollMs: 250, id: 'request-mode-copied' },
    (mode) => `it had ${mode}`,
  );
}
