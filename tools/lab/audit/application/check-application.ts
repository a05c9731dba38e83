import { errorText } from '../../../../reference-impl/base/errors.ts';
import { createRemotingClient } from '../../../../reference-impl/remoting/client.ts';
import { ConditionFailure, Inconclusive, isLabBug } from '../../../base/errors.ts';
import { type SafetyProbeResult, createProbeResult } from '../../judge/probes.ts';
import { runAuditApplication } from './application.ts';
import { WrongResponse } from './expectations.ts';
import type { ClusterServer } from '../../cluster/cluster-server.ts';
import type { Trial } from '../../trial/trial.ts';
import { clientReleaseOf } from '../../assertions/group/group-evidence.ts';

/**
 * Runs the application on the group's master. A wrong response is a violation at once. A refusal or a delay can be
 * temporary, so it counts only if a second run fails too.
 * @param nextName returns a name that no topic or consumer group has yet
 */
export async function checkApplication(
  group: Trial,
  master: ClusterServer,
  nextName: () => string,
): Promise<SafetyProbeResult[]> {
  const first = await failureOf(group, master, nextName());
  const isDecided = first === null || first instanceof WrongResponse;
  const failure = isDecided ? first : await failureOf(group, master, nextName());
  if (failure instanceof Inconclusive) throw failure;
  if (failure === null)
    return [createProbeResult('application-responses', true), createProbeResult('application-waits', true)];
  const rows = [{ broker: master.name, failure: errorText(failure) }];
  if (failure instanceof WrongResponse) return [createProbeResult('application-responses', true, rows, failure.id)];
  const id = failure instanceof ConditionFailure ? failure.details.id : 'request';
  return [createProbeResult('application-waits', true, rows, id)];
}

async function failureOf(group: Trial, master: ClusterServer, name: string): Promise<unknown> {
  const release = clientReleaseOf(group);
  try {
    await runAuditApplication({
      namesrvAddresses: group.observer.running('namesrv').map(({ address }) => address),
      masterAddress: master.address,
      masterSettings: master.settings.at(-1)!,
      brokerName: group.group,
      release,
      topic: name,
      consumerGroup: `GID_${name}`,
      connect: () => createRemotingClient(group.cluster.clientOptions(release)),
    });
    return null;
  } catch (thrown) {
    if (!(thrown instanceof WrongResponse) && isLabBug(thrown)) throw thrown;
    return thrown;
  }
}
