import assert from 'node:assert/strict';
import { test } from 'node:test';
import { normalizedAddress } from '../../../model/deployment/host.ts';
import { reserveLabAddresses } from '../site/lab-addresses.ts';
import { sampleServers } from '../testing/samples.fixture.ts';
import { userPathTranslator } from './user-paths.ts';

test("addresses and paths of the rehearsal are replaced with the user's own", async () => {
  const servers = sampleServers(['production']);
  const addresses = await reserveLabAddresses(servers);
  const withUserPaths = userPathTranslator({ servers, addresses, folder: '/run/site-7', evidenceFolder: '/run' });
  const lab = (address: string) => addresses.get(normalizedAddress(address))!;
  const ha = lab('mq-a-0.example.com:10911').replace(/\d+$/, (port) => String(Number(port) + 1));
  const said: [seen: string, words: string][] = [
    [`master ${lab('mq-a-0.example.com:10911')}, others`, 'master the local copy of mq-a-0.example.com:10911, others'],
    [`leaders: ${lab('mq-ctl-2.example.com:9878')}`, 'leaders: the local copy of mq-ctl-2.example.com:9878'],
    [`asked ${lab('mq-ns-1.example.com:9876')}`, 'asked the local copy of mq-ns-1.example.com:9876'],
    [`slave of ${ha}`, 'slave of the local copy of mq-a-0.example.com:10912'],
    ['127.0.0.1:1 is nobody', 'a port of the rehearsal is nobody'],
    ['lock of /run/site-7/broker-a-0/files/data/rocketmq/store', 'lock of /data/rocketmq/store'],
    ['/run/site-7/broker-a-0/logs', '$ROCKETMQ_HOME/logs'],
    ['-c /run/site-7/broker-a-0/broker-a-0.conf', `-c ${servers.find(({ name }) => name === 'broker-a-0')!.file.path}`],
    ['-c /run/broker-a-0.conf', `-c ${servers.find(({ name }) => name === 'broker-a-0')!.file.path}`],
  ];
  for (const [seen, words] of said) assert.equal(withUserPaths(seen), words);
});
