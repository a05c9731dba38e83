import { propertiesText } from '../../../base/text/properties-text.ts';
import type { Files } from './planned.fixture.ts';

const unit = (role: string) =>
  `[Service]\nUser=rocketmq\nExecStart=/opt/rocketmq-4.9.7/bin/mq${role} -c /etc/rocketmq/${role}.conf\nExecStop=/opt/rocketmq-4.9.7/bin/mqshutdown ${role}\n`;

/**
 * Two NameServers and two synchronous pairs of 4.9.7 under systemd, and three new controllers. Each folder is a host.
 */
export function nightSite(): Files {
  const files: Record<string, string> = {};
  for (const host of ['ns1', 'ns2']) {
    files[`${host}/namesrv.conf`] = 'listenPort=9876\n';
    files[`${host}/rocketmq-namesrv.service`] = unit('namesrv');
  }
  for (const i of [0, 1, 2])
    files[`controllers/controller-${i}.conf`] = propertiesText({
      controllerDLegerGroup: 'controllers',
      controllerDLegerPeers: 'n0-ns1:9878;n1-ns2:9878;n2-ns3:9878',
      controllerDLegerSelfId: `n${i}`,
      controllerStorePath: '/data/controller',
    });
  for (const host of ['a0', 'a1', 'b0', 'b1']) {
    files[`${host}/rocketmq-broker.service`] = unit('broker');
    files[`${host}/broker.conf`] = propertiesText({
      brokerName: `broker-${host[0]}`,
      brokerId: host[1]!,
      brokerRole: host[1] === '0' ? 'SYNC_MASTER' : 'SLAVE',
      brokerIP1: host,
      namesrvAddr: 'ns1:9876;ns2:9876',
      storePathRootDir: '/data/store',
    });
  }
  return files;
}

export const codeBlocksIn = (markdown: string) => markdown.match(/^```\w+\n[^]*?^```$/gm) ?? [];
