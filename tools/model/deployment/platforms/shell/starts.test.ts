import assert from 'node:assert/strict';
import path from 'node:path';
import { test } from 'node:test';
import { parseProperties } from '../../../../../reference-impl/config/properties.ts';
import { shellReader } from './shell.ts';

const beside: Readonly<Record<string, string>> = {
  'conf/broker.conf': 'brokerName=b',
  'conf/broker-a.conf': 'brokerName=a',
  'conf/broker-c.conf': 'brokerName=c',
  'conf/namesrv.conf': 'listenPort=1',
};

function started(name: string, text: string): string[] {
  const { starts = [], confs } = shellReader.read([{ path: name, text }], {
    text: () => null,
    pairs: (file) => (file in beside ? parseProperties(beside[file]!, file) : null),
    names: () => [],
    given: Object.keys(beside),
    owner: () => 'unknown',
  });
  return starts.map((start) => {
    const startedConfs = confs.filter((conf) => conf.start === start);
    const namesrv = startedConfs[0]?.pairs.find(({ key }) => key === 'namesrvAddr')?.value;
    const files = startedConfs.map((conf) => conf.within ?? path.basename(conf.path)).join(' and ');
    return `${start.line} ${start.reads} ${files}${namesrv ? ` -n ${namesrv}` : ''}${startedConfs[0]?.version ? ` ${startedConfs[0].version}` : ''}`;
  });
}

const scripts: readonly (readonly [string, string, readonly string[]])[] = [
  ['a.sh', 'nohup sh /opt/mq/bin/mqbroker -c /opt/mq/conf/broker.conf >/dev/null 2>&1 &', ['1 file broker.conf']],
  ['a.sh', 'cd /opt/rocketmq-4.9.7\n./bin/mqnamesrv &', ['2 nothing mqnamesrv 4.9.7']],
  ['a.sh', 'export NAMESRV_ADDR=x:1\nsh mqbroker -c ../conf/broker-a.conf', ['2 file broker-a.conf -n x:1']],
  ['a.sh', 'sudo -u mq bash -c "mqbroker -n y:1"', ['1 nothing mqbroker -n y:1']],
  ['a.sh', 'ssh mq-1 "cd /opt; nohup sh mqbroker -c conf/broker.conf &"', ['1 file broker.conf']],
  [
    'a.sh',
    'for i in a c; do\n  sh mqbroker -c conf/broker-$i.conf &\ndone',
    ['2 file broker-a.conf and broker-c.conf'],
  ],
  ['a.sh', 'mqbroker --enable-proxy', ['1 file broker.conf']],
  ['a.sh', 'mqbroker -c /etc/other.conf\nmqbroker "$@"', ['1 absent ', '2 absent ']],
  ['a.sh', 'echo a=1 > /tmp/x.conf\nmqbroker -c /tmp/x.conf', ['2 file /tmp/x.conf']],
  ['a.sh', 'echo start mqbroker\nps | grep mqbroker\nchmod +x bin/mqbroker\n# mqbroker\nsystemctl stop mqbroker', []],
  ['a.sh', "IP=$(hostname -I | awk '{print $1}')\nexec sh mqbroker -n $IP:9876", ['2 nothing mqbroker -n $IP:9876']],
  ['bin/play.sh', 'nohup sh mqbroker -n a:1 &', []],
  [
    'a.cmd',
    '@echo off\r\nREM mqbroker\r\nset H=C:\\mq\r\nstart "b" %H%\\bin\\MQBROKER.CMD ^\r\n  -c "%H%\\conf\\broker.conf"',
    ['4 file broker.conf'],
  ],
  ['a.bat', 'call mqbroker.cmd -n localhost:9876', ['1 nothing mqbroker.cmd -n localhost:9876']],
  [
    'a.service',
    '[Unit]\nDescription=mqbroker\n[Service]\nExecStart=-/opt/rocketmq-5.1.4/bin/mqbroker \\\n  -c /opt/conf/broker.conf\nExecStop=/opt/bin/mqshutdown broker',
    ['4 file broker.conf 5.1.4'],
  ],
  [
    'b@.service',
    '[Service]\nEnvironment="NAMESRV_ADDR=x:1"\nExecStart=/bin/sh /opt/mqbroker -c /opt/conf/broker-%i.conf',
    ['3 file broker-a.conf and broker-c.conf -n x:1'],
  ],
];
for (const [name, text, wanted] of scripts)
  test(`${name} starts ${wanted.join(', ') || 'nothing'}: ${text.split('\n').at(-1)}`, () =>
    assert.deepEqual(started(name, text), wanted));
