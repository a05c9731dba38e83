import assert from 'node:assert/strict';
import { test } from 'node:test';
import { instructionText } from '../runbook/instruction-text.ts';
import { editsAmong, runbookForFiles } from './cases.fixture.ts';
import { composeFiles } from './containers.fixture.ts';
import { dryRunOf, outputsWith } from './dry-run.fixture.ts';

// The test values have names that no secret pattern matches, so only the allow lists can keep them out of the output.

const conf =
  'brokerName=a\nbrokerIP1=10.0.0.1\nnamesrvAddr=10.0.0.1:9876\nstorePathRootDir=/data\nstorePathCommitLog=/data/commitlog\n';
const run =
  'docker run -d --name a -v /data:/data -v $PWD/a.conf:/a.conf apache/rocketmq:4.9.7 sh mqbroker -c /a.conf\n';

const sites = {
  'a docker run': { 'a.conf': conf, 'a.sh': `docker login -p EXAMPLE && ${run.replace('-d', '-d -e Q=EXAMPLE')}` },
  'a start script': { 'a.conf': conf, 'a.sh': 'Q=EXAMPLE sh /opt/mq/bin/mqbroker -c /a.conf & # EXAMPLE\n' },
  'a call of Compose and another service': {
    ...composeFiles,
    'compose.yaml': composeFiles['compose.yaml']!.replace('  namesrv:', '  db: { image: db, command: -x EXAMPLE }\n$&'),
    'up.sh': 'Q=EXAMPLE docker compose up -d\n',
  },
};

for (const [name, files] of Object.entries(sites))
  test(`unrelated values in ${name} appear in no output`, async () => {
    assert.deepEqual(outputsWith(await dryRunOf(files, { plan: 'fixed-roles' }), 'EXAMPLE'), []);
  });

test("a new controller's unit omits options that may hold secrets, and the runbook names them", async () => {
  const unit = (program: string) =>
    `[Service]\nEnvironment="JAVA_OPT_EXT=-Xmx1g --add-opens java.base/java.nio=ALL-UNNAMED -Dagent.id=EXAMPLE -Djavax.net.ssl.trustStorePassword=EXAMPLE"\nExecStart=/opt/mq/bin/${program}\n`;
  const { preparation } = await runbookForFiles(
    {
      'a.conf': conf,
      'b.conf': `${conf}brokerId=1\nbrokerRole=SLAVE\nlistenPort=20911\n`,
      'a.service': unit('mqbroker -c /a.conf'),
      'b.service': unit('mqbroker -c /b.conf'),
      'namesrv.service': unit('mqnamesrv'),
      'controller.conf': 'controllerDLegerGroup=c\ncontrollerDLegerPeers=n0-10.0.0.1:9878\ncontrollerDLegerSelfId=n0\n',
    },
    { plan: 'master-slave-beside-old-nameservers' },
  );
  assert.match(
    editsAmong(preparation).join('\n'),
    /controller\.service:\d+ Environment="JAVA_OPT_EXT=-Xmx1g --add-opens \S+UNNAMED"$/m,
  );
  const text = instructionText({ host: null, parts: preparation });
  assert.match(text, /may hold secrets: -Dagent\.id, -Djavax\.net\.ssl\.trustStorePassword\. Add/);
  assert.doesNotMatch(text, /EXAMPLE|\*\*\*/);
});
