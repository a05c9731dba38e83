import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { readProfile } from '../../../lab/settings/profile.ts';
import { parseOneTarget } from '../../../lab/targets/targets.ts';
import { readPlan } from '../../../lab/upgrade/plan-file.ts';
import { siteAccessOf } from './access/site-access.ts';
import { planForFiles } from '../testing/planned.fixture.ts';
import { sampleServers } from '../testing/samples.fixture.ts';
import { prepareUserSite } from './user-site.ts';
import { instructionText } from '../runbook/instruction-text.ts';

test('every broker that sets an additional port gets a different free one, even in a large cluster', async () => {
  await using folder = await temporaryFolder();
  const at = (name: string) => path.join(folder.path, name);
  const count = 34;
  for (let i = 0; i < count; i++) {
    const keys = ['brokerName=g' + i, 'brokerIP1=m' + i, 'namesrvAddr=ns:9876', 'metricsPromExporterPort=5557'];
    writeFileSync(at(`broker-${i}.conf`), keys.join('\n'));
  }
  writeFileSync(at('namesrv.conf'), 'listenPort=9876\nkvConfigPath=/kv\n');
  const target = parseOneTarget('reference:new');
  await using site = await prepareUserSite({
    servers: sampleServers([folder.path]),
    plan: readPlan('rolling-restart'),
    from: target,
    to: target,
    profile: readProfile('documented'),
    folder: at('site'),
    evidenceFolder: folder.path,
    overrides: {},
  });
  const ports = [...site.changes.values()].flatMap((changes) =>
    changes.filter(({ key }) => key === 'metricsPromExporterPort').map(({ to }) => to),
  );
  assert.ok(
    ports.every((port) => Number(port) > 0),
    ports.join(' '),
  );
  assert.equal(new Set(ports).size, count);
});

test("a broker's new configuration does not contain the account that exists only in the rehearsal", async () => {
  await using folder = await temporaryFolder();
  const lines = ['brokerName=a', 'brokerIP1=10.0.0.2', 'namesrvAddr=10.0.0.1:9876', 'aclEnable=true'];
  writeFileSync(path.join(folder.path, 'broker.conf'), lines.join('\n'));
  const servers = sampleServers([folder.path]);
  const nothing = { overrides: {}, stores: new Map(), tools: [], auxiliaryFiles: [] };
  await using site = await prepareUserSite({
    servers,
    plan: readPlan('fixed-roles-to-users'),
    from: parseOneTarget('reference:old'),
    to: parseOneTarget('reference:new'),
    profile: readProfile('documented'),
    folder: path.join(folder.path, 'site'),
    evidenceFolder: folder.path,
    overrides: {},
    access: siteAccessOf({ servers, base: folder.path, ...nothing }),
  });
  const broker = site.site.brokers[0]!;
  assert.equal(broker.labels.credentials, '{"accessKey":"***","secretKey":"***"}');
});

test('a broker that shares its host with another is not stopped with mqshutdown, which would stop both', async () => {
  const broker = (name: string, port: number, ip: string) =>
    `brokerName=${name}\nbrokerIP1=${ip}\nlistenPort=${port}\nnamesrvAddr=10.0.0.9:9876\n`;
  const { script } = await planForFiles(
    {
      'a.conf': broker('a', 10911, '10.0.0.1'),
      'b.conf': broker('b', 11011, '10.0.0.1'),
      'c.conf': broker('c', 10911, '10.0.0.2'),
    },
    'fixed-roles',
  );
  const stops = script.filter(({ action, members }) => action.verb === 'stop' && members[0]!.role === 'broker');
  const [a, , c] = stops.map(({ hand }) => instructionText(hand[0]!));
  assert.match(a!, /stop a: mqshutdown would stop b, too\. .* sh -c 'pid=.* sport = :10911 /);
  assert.doesNotMatch(a!, /sh bin\/mqshutdown/);
  assert.match(c!, /stop c: mqshutdown stops every broker on this host\..* sh bin\/mqshutdown broker; /);
});
