import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { temporaryHome } from '../access/accounts/home.fixture.ts';
import { runAdmin } from '../admin/run.ts';
import { ManualClock } from '../base/manual-clock.fixture.ts';
import { type Log, silentLog } from '../base/log.ts';
import { onlyInFullRun } from '../base/full-run.fixture.ts';
import { startTestBroker } from '../broker/test-broker.fixture.ts';
import type { BrokerConfig } from '../config/broker.ts';
import { startTestNamesrv } from '../namesrv/test-namesrv.fixture.ts';
import { RequestCode, ResponseCode } from '../remoting/codes.ts';
import { signedFields } from '../remoting/signing.ts';

/** A recorded run of Apache's mqadmin. `toolsYml` is true if it had an account to sign with. */
interface Recorded {
  readonly command: string;
  readonly stdout: string;
  readonly stderr?: string;
  readonly toolsYml: boolean;
}

function recordedCommands(version: string): readonly Recorded[] {
  const file = new URL(`../../golden/acl/mqadmin-${version}.json`, import.meta.url);
  return JSON.parse(readFileSync(file, 'utf8')) as readonly Recorded[];
}

const account = 'accessKey: rocketmq2\nsecretKey: 12345678\n';
const recordedBroker = '127.0.0.1:20961';
const recordedNamesrv = '127.0.0.1:20950';

/** Masks times, paths and Java object hashes, which vary between runs, and collapses the padding. */
function stable(text: string): string {
  return text
    .replaceAll(/\S+\/conf\/plain_acl\.yml/g, '<file>')
    .replaceAll(/\d{4}-\d\d-\d\d \d\d:\d\d:\d\d/g, '<time>')
    .replaceAll(/(?<=PlainAccessConfig@)[\da-f]+/g, '<object>')
    .replaceAll(/, org\.apache\S+\)/g, '')
    .replaceAll(/ +/g, ' ');
}

test('mqadmin signs requests and changes accounts with the same output as 4.9.7', async (t) => {
  const indented = account.replaceAll(/^/gm, '  ').trim();
  using home = temporaryHome({
    'conf/plain_acl.yml': `accounts:\n- ${indented}\n  admin: true\n`,
    'conf/tools.yml': account,
  });
  await using namesrv = await startTestNamesrv('old');
  const names = { brokerClusterName: 'LabCluster', namesrvAddr: namesrv.address };
  await using broker = await startTestBroker('old', { ...names, aclEnable: true, rocketmqHome: home.path });
  const former = process.env.ROCKETMQ_HOME;
  t.after(() => {
    process.env.ROCKETMQ_HOME = former;
    if (former === undefined) delete process.env.ROCKETMQ_HOME;
  });
  const local = (text: string) =>
    text.replaceAll(recordedBroker, broker.address).replaceAll(recordedNamesrv, namesrv.address);
  for (const { command, stdout, stderr = '', toolsYml } of recordedCommands('4.9.7')) {
    process.env.ROCKETMQ_HOME = toolsYml ? home.path : '/nowhere';
    const printed = { out: '', err: '' };
    await runAdmin(['--release', 'old', ...local(command).split(' ')], {
      out: (text) => void (printed.out += text),
      err: (text) => void (printed.err += text),
    });
    assert.equal(stable(printed.out), stable(local(stdout)), command);
    if (!command.startsWith('clusterList')) assert.equal(stable(printed.err), stable(local(stderr)), command);
  }
});

test('a slave copies topics from a master with ACL only if it signs its requests', onlyInFullRun, async () => {
  const credentials = { accessKey: 'brokers', secretKey: 'secret-of-brokers' };
  const text = `accounts:\n- accessKey: brokers\n  secretKey: secret-of-brokers\n  admin: true\n`;
  using home = temporaryHome({ 'conf/plain_acl.yml': text });
  await using namesrv = await startTestNamesrv('new');
  const shared = { namesrvAddr: namesrv.address, timerWheelEnable: false };
  await using master = await startTestBroker('new', { ...shared, aclEnable: true, rocketmqHome: home.path });
  const created = {
    topic: 'orders',
    defaultTopic: 'TBW102',
    readQueueNums: '4',
    writeQueueNums: '4',
    perm: '6',
    topicFilterType: 'SINGLE_TAG',
  };
  const { code, remark } = await master.ask(
    RequestCode.UPDATE_AND_CREATE_TOPIC,
    signedFields(created, null, credentials),
  );
  assert.equal(code, ResponseCode.SUCCESS, remark ?? '');
  const copies = async (inner: Partial<BrokerConfig>) => {
    const clock = new ManualClock(Date.now());
    const failures: string[] = [];
    const log = { ...silentLog, warn: (_: object, text: string) => void failures.push(text) } as Log;
    const config = { ...shared, ...inner, brokerRole: 'SLAVE', brokerId: 1 } as const;
    await using slave = await startTestBroker('new', config, undefined, log, clock);
    const deadline = Date.now() + 20_000;
    while (Date.now() < deadline && !failures.some((text) => text.includes('could not be copied'))) {
      clock.advance(60_000);
      const answer = await slave.ask(RequestCode.GET_TOPIC_CONFIG, { topic: 'orders' });
      if (answer.code === ResponseCode.SUCCESS) return true;
    }
    return false;
  };
  const provider = 'org.apache.rocketmq.auth.authentication.provider.LocalAuthenticationMetadataProvider';
  const signs = {
    innerClientAuthenticationCredentials: JSON.stringify(credentials),
    authenticationMetadataProvider: provider,
  };
  assert.deepEqual([await copies(signs), await copies({})], [true, false]);
});

test('mqadmin shows and changes users and ACLs with the same output as 5.3.3', async () => {
  await using namesrv = await startTestNamesrv('new');
  await using broker = await startTestBroker('new', {
    namesrvAddr: namesrv.address,
    brokerClusterName: 'LabCluster',
    authenticationMetadataProvider: 'LocalAuthenticationMetadataProvider',
    initAuthenticationUser: '{"username":"rocketmq2","password":"12345678"}',
    innerClientAuthenticationCredentials: '{"accessKey":"rocketmq3","secretKey":"12345678"}',
  });
  for (const { command, stdout, stderr = '' } of recordedCommands('5.3.3')) {
    const args = command.replaceAll(recordedBroker, broker.address).replaceAll(recordedNamesrv, namesrv.address);
    const printed = { out: '', err: '' };
    await runAdmin(args.split(' '), {
      out: (text) => void (printed.out += text),
      err: (text) => void (printed.err += text),
    });
    assert.equal(printed.err, stderr, command);
    assert.equal(printed.out.replaceAll(broker.address, recordedBroker), stdout, command);
  }
});
