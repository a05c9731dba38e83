import assert from 'node:assert/strict';
import { test } from 'node:test';
import { applicationRequirements } from './applications.ts';
import { composeFiles, kubernetesFiles } from '../testing/containers.fixture.ts';
import { liveSettingsNotes } from '../site/live-settings.ts';
import { portCheckInstructions } from './warnings/open-ports.ts';
import { readPlan, parsePlan } from '../../../lab/upgrade/plan-file.ts';
import { type Files, planForFiles, serversIn } from '../testing/planned.fixture.ts';
import { instructionText } from './instruction-text.ts';
import type { UpgradePlan } from '../../../lab/upgrade/plan.ts';

const onTwoMachines: Files = {
  'namesrv-1.conf': 'listenPort=9876\n',
  'namesrv-2.conf': 'listenPort=9877\n',
  ...Object.fromEntries(
    [0, 1].map((id) => {
      const roles = `brokerId=${id}\nbrokerRole=${id === 0 ? 'ASYNC_MASTER' : 'SLAVE'}\nbrokerIP1=10.0.0.${id + 1}\n`;
      const namesrvs = 'namesrvAddr=10.0.0.1:9876;10.0.0.2:9877\n';
      return [`broker-${id}.conf`, `brokerClusterName=c\nbrokerName=a\n${roles}${namesrvs}listenPort=109${id}1\n`];
    }),
  ),
};

test('ports that must be open between hosts are listed, but none for a single host', async () => {
  const [first, ...others] = portCheckInstructions(await planForFiles(onTwoMachines, 'fixed-roles'));
  assert.deepEqual([first!.host, others], [null, []]);
  assert.match(
    instructionText(first!),
    /: 10\.0\.0\.1 9876, 10899, 10901, 10902; 10\.0\.0\.2 9877, 10909, 10911, 10912$/,
  );
  assert.deepEqual(portCheckInstructions(await planForFiles(composeFiles, 'fixed-roles')), []);
});

test('applications are told to list every NameServer, and to retry sends if brokers are stopped', async () => {
  const upgrade = await planForFiles(onTwoMachines, 'fixed-roles');
  const [need] = applicationRequirements(upgrade);
  assert.match(
    instructionText(need!),
    /must list all NameServers: 10\.0\.0\.1:9876;10\.0\.0\.2:9877\. .* retry failed sends, .*Java 4\.9\.7/,
  );
  const script = upgrade.script.filter(({ members }) => members[0]!.role === 'namesrv');
  assert.doesNotMatch(instructionText(applicationRequirements({ ...upgrade, script })[0]!), /retry/);
  assert.match(
    instructionText(applicationRequirements(await planForFiles(composeFiles, 'fixed-roles'))[0]!),
    /^You do not need to upgrade client libraries.* retry failed sends/,
  );
});

test('applications are warned of duplicates only where a synchronous master waits for a stopped slave', async () => {
  const undrained = parsePlan('x', 'steps: [{ for: each slave, steps: [restart] }]');
  const need = async (files: Files, plan: string | UpgradePlan = undrained) =>
    instructionText(applicationRequirements(await planForFiles(files, plan))[0]!);
  const master = onTwoMachines['broker-0.conf']!.replace('ASYNC_MASTER', 'SYNC_MASTER');
  assert.match(await need({ ...onTwoMachines, 'broker-0.conf': master }), /SLAVE_NOT_AVAILABLE .* duplicates/);
  assert.doesNotMatch(await need(onTwoMachines), /duplicates/);
  assert.doesNotMatch(await need({ ...onTwoMachines, 'broker-0.conf': master }, 'fixed-roles'), /duplicates/);
});

test('a note warns that live setting changes are lost on restart when a broker cannot write its mounted file', async () => {
  const notes = async (files: Files, plan = 'master-slave-aligned') =>
    liveSettingsNotes(readPlan(plan), await serversIn(files)).join('\n');
  assert.match(await notes(composeFiles), /4\.9\.7 cannot write to it, .* From 5\.1\.0 on/);
  assert.equal(await notes(composeFiles, 'nameservers-one-by-one'), '');
  const compose = composeFiles['compose.yaml']!;
  const later = compose.replaceAll('4.9.7', '5.1.1');
  assert.equal(await notes({ ...composeFiles, 'compose.yaml': later }), '');
  const readOnly = later.replaceAll('broker.conf"', 'broker.conf:ro"');
  assert.match(await notes({ ...composeFiles, 'compose.yaml': readOnly }), /^Brokers cannot write/);
  assert.match(await notes(kubernetesFiles), /^Brokers cannot write/);
});
