import assert from 'node:assert/strict';
import { test } from 'node:test';
import { commandsAmong, editsAmong, runbookForFiles } from '../testing/cases.fixture.ts';

const conf = 'brokerName=a\nbrokerId=0\nbrokerIP1=10.0.0.1\nnamesrvAddr=10.0.0.9:9876\n';

const startedBy = (name: string, text: string) => runbookForFiles({ [name]: `${text}\n`, 'broker-a.conf': conf });

test("a systemd unit is switched to the new release's program and keeps its configuration path", async () => {
  const { partsOf, rollbackOf } = await startedBy(
    'mq.service',
    '[Service]\nEnvironment=ROCKETMQ_HOME=/opt/mq\nExecStart=/opt/mq/bin/mqbroker -c /opt/mq/conf/broker-a.conf',
  );
  const edits = [
    'mq.service:2 Environment=ROCKETMQ_HOME=/opt/mq-5.3.3',
    'mq.service:3 ExecStart=/opt/mq-5.3.3/bin/mqbroker -c /opt/mq/conf/broker-a.conf',
  ];
  assert.deepEqual(editsAmong(partsOf('upgrade', 'broker-a')), edits);
  assert.deepEqual(
    editsAmong(rollbackOf('upgrade', 'broker-a')),
    edits.map((line) => line.replace('-5.3.3', '')),
  );
  assert.deepEqual(
    (['stop', 'upgrade', 'start'] as const).flatMap((verb) => commandsAmong(partsOf(verb, 'broker-a'))),
    ['stop mq', 'daemon-reload', 'start mq', 'status --no-pager -l mq'].map((action) => `systemctl ${action}`),
  );
});

test('a template unit is addressed with its instance name, and a release in a system folder raises a question', async () => {
  const { partsOf, runbook } = await startedBy(
    'mq@.service',
    '[Service]\nExecStart=/usr/local/bin/mqbroker -c /etc/mq/broker-%i.conf',
  );
  assert.deepEqual(commandsAmong(partsOf('stop', 'broker-a')), ['systemctl stop mq@a']);
  assert.deepEqual(editsAmong(partsOf('upgrade', 'broker-a')), []);
  assert.match(runbook.decisions.join('\n'), /Which folder has the release that mq@\.service starts/);
});

test('when a unit runs a script, the script is edited and the unit is started', async () => {
  const { partsOf } = await runbookForFiles({
    'run.sh': 'exec /opt/mq/bin/mqbroker -c /etc/broker-a.conf\n',
    'mq.service': '[Service]\nExecStart=/opt/run.sh\n',
    'broker-a.conf': conf,
  });
  assert.deepEqual(editsAmong(partsOf('upgrade', 'broker-a')), [
    'run.sh:1 exec /opt/mq-5.3.3/bin/mqbroker -c /etc/broker-a.conf',
  ]);
  assert.equal(commandsAmong(partsOf('start', 'broker-a'))[0], 'systemctl start mq');
});

test('a configuration inside the release folder is copied, and a user.home inside it is reported as a danger', async () => {
  const script =
    'V=4.9.7\ncd /opt/rocketmq-$V\nexport JAVA_OPT=-Duser.home=/opt/rocketmq-$V/home\nnohup sh bin/mqbroker -c conf/broker-a.conf &';
  const { partsOf, runbook } = await startedBy('start.sh', script);
  assert.deepEqual(editsAmong(partsOf('upgrade', 'broker-a')), ['start.sh:1 V=5.3.3']);
  assert.deepEqual(commandsAmong(partsOf('upgrade', 'broker-a')), [
    'cp -p /opt/rocketmq-4.9.7/conf/broker-a.conf /opt/rocketmq-5.3.3/conf/broker-a.conf',
  ]);
  assert.deepEqual(commandsAmong(partsOf('start', 'broker-a')), ['ROCKETMQ_HOME=/opt/rocketmq-5.3.3 bash ./start.sh']);
  assert.match(runbook.dangers.join('\n'), /user\.home in start\.sh would move/);
});

test('no start command is printed when there is no script, or it is unknown how to call the script', async () => {
  const start = 'sh /opt/mq/bin/mqbroker -c /etc/broker-a.conf';
  for (const script of [
    `case $1 in\nstart) ${start} &\n;;\nesac`,
    `exec ${start}`,
    `ssh mq1 "${start} &"`,
    '# rocketmq',
  ]) {
    const { partsOf, runbook } = await startedBy('start.sh', script);
    assert.deepEqual(
      partsOf('start', 'broker-a').map(({ kind }) => kind),
      ['text', 'manual'],
      script,
    );
    assert.match(
      runbook.decisions.join('\n'),
      script.startsWith('#') ? /^How are the servers started/m : /^How do you start a single server with start\.sh/m,
    );
  }
});

test('an edited line is shown without its unrelated values', async () => {
  const { partsOf } = await startedBy(
    'start.sh',
    'JAVA_OPT=-Dtls.keyPassword=hidden sh /opt/mq/bin/mqbroker -c /etc/broker-a.conf &',
  );
  assert.match(editsAmong(partsOf('upgrade', 'broker-a')).join(), /:1 … \/opt\/mq-5\.3\.3\/bin\/mqbroker -c /);
  assert.doesNotMatch(JSON.stringify(partsOf('upgrade', 'broker-a')), /hidden/);
});
