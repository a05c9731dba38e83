// `rehearse` also refuses files that merely leave something open, or that it cannot isolate. These are wrong.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { readDeployment } from '../../../model/deployment/read/read-deployment.ts';
import { diagnose } from '../../doctor/diagnose.ts';
import { writeFiles } from '../testing/containers.fixture.ts';
import { dryRun } from '../testing/dry-run.fixture.ts';
import type { Files } from '../testing/planned.fixture.ts';

const broker = (id: number, more = '') =>
  `brokerName=a\nbrokerIP1=mq${id}\nbrokerId=${id}\nbrokerRole=${id === 0 ? 'ASYNC_MASTER' : 'SLAVE'}\nnamesrvAddr=ns:9876\nstorePathRootDir=/s${id}\n${more}`;
const pair = (more: string) => ({ 'b0.conf': broker(0, more), 'b1.conf': broker(1, more) });
const service = (id: number, ports: string) =>
  `  b${id}:\n    image: apache/rocketmq:4.9.7\n    command: sh mqbroker -c /etc/mq.conf\n    volumes: [./b${id}.conf:/etc/mq.conf, /srv/b${id}:/s${id}]\n    ports: [${ports}]\n`;
const compose = (...ports: string[]) => ({
  'compose.yaml': `services:\n  ns: { image: "apache/rocketmq:4.9.7", command: sh mqnamesrv }\n${ports.map((port, id) => service(id, port)).join('')}`,
});
const controller = (id: string) =>
  `controllerDLegerGroup=g\ncontrollerDLegerPeers=n0-c:9878\ncontrollerDLegerSelfId=${id}\ncontrollerStorePath=/c\n`;

const dledger = (id: number) =>
  `enableDLegerCommitLog=true\ndLegerGroup=a\ndLegerSelfId=n${id}\ndLegerPeers=n0-mq0:40911; n1-mq1:40911;n2-mq2:40911\n`;

const wrong: Readonly<Record<string, readonly [refusal: RegExp, rule: string, files: Files]>> = {
  'two brokers at one address': [/are both at/, 'D13', pair('brokerIP1=mq')],
  'two containers at the address of their host': [
    /are both at/,
    'D30',
    { ...pair('brokerIP1=host.docker.internal'), ...compose('"10911:10911"', '"20911:10911"') },
  ],
  'two containers at the name of one': [/are both at/, 'D30', { ...pair('brokerIP1=b0'), ...compose('', '') }],
  'two controllers at one address': [
    /are both at/,
    'D2',
    { ...pair(''), 'c0.conf': controller('n0'), 'c1.conf': controller('n0') },
  ],
  'a controller that is not among its peers': [
    /is not in controllerDLegerPeers/,
    'D2',
    { ...pair(''), 'c.conf': controller('n1') },
  ],
  'a space in a list of peers': [
    /space next to a semicolon/,
    'D24',
    { 'b0.conf': broker(0, dledger(0)), 'b1.conf': broker(1, dledger(1)), 'b2.conf': broker(2, dledger(2)) },
  ],
  'unreadable accounts': [
    /cannot start with this file/,
    'D68',
    { ...pair('aclEnable=true'), 'plain_acl.yml': 'accounts:\n  - accessKey: [a\n' },
  ],
};

for (const [title, [refusal, rule, files]] of Object.entries(wrong))
  test(`rehearse refuses ${title}, and the doctor reports an error`, async () => {
    await using folder = await temporaryFolder();
    writeFiles(folder.path, files);
    await assert.rejects(dryRun([folder.path], { from: '4.9.7', to: '5.5.1' }), refusal);
    const { clusters } = readDeployment({ base: folder.path, paths: ['.'], versions: ['broker=4.9.7'] });
    const errors = diagnose(...clusters).flatMap((finding) => (finding.severity === 'error' ? finding.rule.id : []));
    assert.ok(errors.includes(rule), errors.join());
  });
