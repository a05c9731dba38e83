import { existsSync } from 'node:fs';
import { toolsAccountFile } from '../../lab/access/tools-account.ts';
import { switchlabCommand, shellQuoted } from '../../base/text/own-command.ts';
import {
  type ClusterName,
  clusterNameOption,
  type LocalCluster,
  clusterFolder,
  type LocalServer,
} from '../../lab/local-cluster/state.ts';

export function commandsToTry(name: ClusterName, { processes }: LocalCluster): string[] {
  const servers = processes.flatMap((process) => process.servers);
  const first = (role: LocalServer['role']) => servers.find((server) => server.role === role);
  const namesrv = first('namesrv');
  const controller = first('controller');
  const broker = first('broker');
  // With access control, set `ROCKETMQ_HOME` to the cluster's folder, so that the commands find their credentials
  // there.
  const home = existsSync(toolsAccountFile(clusterFolder(name)))
    ? `ROCKETMQ_HOME=${shellQuoted(clusterFolder(name))} `
    : '';
  const admin = (args: string) => home + switchlabCommand('mqadmin', args);
  const clusterCommand = (verb: string) => switchlabCommand('cluster', `${verb}${clusterNameOption(name)}`);
  const lines: string[] = [];
  if (namesrv !== undefined && broker !== undefined) {
    lines.push(
      admin(`clusterList -n ${namesrv.address}`),
      admin(`updateTopic -n ${namesrv.address} -c switchlab -t Hello`),
      admin(`topicRoute -n ${namesrv.address} -t Hello`),
    );
  }
  if (namesrv !== undefined)
    lines.push(`${home}${switchlabCommand('watch', namesrv.address)}    # in another terminal`);
  if (controller !== undefined) lines.push(admin(`getControllerMetaData -a ${controller.address}`));
  if (controller !== undefined && broker?.group?.elected) {
    lines.push(
      admin(`getSyncStateSet -a ${controller.address} -b ${broker.group.name}`),
      `${clusterCommand(`kill ${broker.name}`)}    # kill the first master; another broker takes over`,
      clusterCommand(`start ${broker.name}`),
    );
  }
  return [...lines, clusterCommand('status'), clusterCommand('down')];
}
