import assert from 'node:assert/strict';
import { test } from 'node:test';
import { editsAmong, runbookFor, runbookForFiles } from '../testing/cases.fixture.ts';

test('a unit that shares its environment file is switched alone, and the file is changed at the end', async () => {
  const { files, runbook } = await runbookFor({ paths: ['units-shared-environment'] });
  const edits = editsAmong(files.script.flatMap(({ hand }) => hand.flatMap(({ parts }) => parts)));
  const onFirstHost = edits.filter((line) => line.includes('/mq1/')).map((line) => line.replace(/^\S+\//, ''));
  const start = 'ExecStart=/usr/bin/env ROCKETMQ_HOME=/opt/rocketmq-5.3.3 /opt/rocketmq-5.3.3/bin';
  assert.deepEqual(
    onFirstHost.filter((line) => /ExecStart|^rocketmq:/.test(line)),
    [
      `rocketmq-namesrv.service:9 ${start}/mqnamesrv`,
      `rocketmq-broker.service:10 ${start}/mqbroker -c /opt/rocketmq/conf/2m-2s-sync/broker-a.properties`,
    ],
  );
  assert.deepEqual(
    editsAmong(runbook.cleanup.flatMap(({ parts }) => parts)),
    ['mq1', 'mq3'].map((host) => `units-shared-environment/${host}/rocketmq:3 ROCKETMQ_HOME=/opt/rocketmq-5.3.3`),
  );
  assert.doesNotMatch(runbook.decisions.join(), /unplanned restart/);
});

test('a broker that gets the new release with a NameServer is an open decision, with the settings that it would lack', async () => {
  const conf = (id: number, role: string) =>
    `brokerName=a\nbrokerId=${id}\nbrokerRole=${role}\nbrokerIP1=10.0.0.${id + 1}\nnamesrvAddr=10.0.0.1:9876\n`;
  const { runbook } = await runbookForFiles({
    'mq1/master.conf': conf(0, 'SYNC_MASTER'),
    'mq2/slave.conf': conf(1, 'SLAVE'),
    'mq1/start.sh':
      'export ROCKETMQ_HOME=/opt/mq\nsh $ROCKETMQ_HOME/bin/mqnamesrv &\nsh $ROCKETMQ_HOME/bin/mqbroker -c /etc/master.conf &\n',
  });
  assert.match(runbook.decisions.join('\n'), /unplanned restart of master\? .* \(inSyncReplicas, totalReplicas\)/);
});
