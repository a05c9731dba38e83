import type { ElectedMaster } from '../../../../reference-impl/client/controller-calls.ts';
import { refusalCode } from '../../../../reference-impl/client/refused.ts';
import { ResponseCode } from '../../../../reference-impl/remoting/codes.ts';
import { plannedAddress, type PlannedServer } from '../../cluster/plan-servers.ts';
import { ConditionFailure, NotYet } from '../../../base/errors.ts';
import { until } from '../../../base/waiting/until.ts';
import { assertBrokerIdsSupported } from '../../targets/support.ts';
import type { Trial } from '../../trial/trial.ts';

/**
 * Asks the controllers to elect this replica, with `electMaster`. Throws `RefusedError` if they refuse, and another
 * error if no controller leads or the replica is unknown.
 */
export async function electMaster(trial: Trial, next: PlannedServer): Promise<ElectedMaster> {
  const { cluster, operator, group: brokerName, options } = trial;
  assertBrokerIdsSupported(options.targets, 'electMaster');
  const { clusterName } = await cluster.observer.epochs(next.name);
  const { inSyncReplicas, notInSyncReplicas } = await trial.record();
  const known = [...inSyncReplicas, ...notInSyncReplicas];
  const replica = known.find(({ brokerAddress }) => brokerAddress === cluster.addressOf(next));
  if (replica === undefined) throw new NotYet(`The controllers do not know ${next.name}.`);
  const [controller] = cluster.running('controller');
  if (controller === undefined) throw new NotYet('No controller is running.');
  cluster.timeline.note({ kind: 'request', operator: `electMaster ${next.name}`, group: brokerName });
  const controllerAddress = plannedAddress(controller);
  return await operator.electMaster({ controllerAddress, clusterName, brokerName, brokerId: replica.brokerId });
}

export async function assertElectionRefused(trial: Trial, server: PlannedServer): Promise<void> {
  const ask = async () => {
    try {
      await electMaster(trial, server);
      return ResponseCode.SUCCESS;
    } catch (thrown) {
      const code = refusalCode(thrown);
      if (code === null) throw thrown;
      return code;
    }
  };
  const code = await until('the controllers answer electMaster', ask, () => true, trial.within('switch'));
  trial.observe('electMaster', code, `electMaster of ${server.name}: code ${code}`);
  if (code !== ResponseCode.CONTROLLER_ELECT_MASTER_FAILED)
    throw new ConditionFailure(`The controllers should refuse to elect ${server.name}, but responded with ${code}.`);
}
