import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { fc } from '../../../../reference-impl/base/fast-check.fixture.ts';
import { SetupError } from '../../../base/errors.ts';
import { renderMarkdown } from '../runbook/pages/runbook-markdown.ts';
import { casesFolder, commandsAmong, runbookFor, runbookForFiles } from './cases.fixture.ts';
import { type DryRun, dryRun, dryRunOf } from './dry-run.fixture.ts';
import { filesOfSite, type GeneratedSite, generatedSites } from './generated-sites.fixture.ts';

const liveAlternative = /doctor (-- )?--live \S+ --save /;
const pageOf = ({ written }: DryRun) =>
  ['runbook.md', 'window.md', 'rollback.md'].map((name) => written.get(name)).join('\n');
const decisionsIn = (page: string) => /## Open decisions([^]*?)\n## /.exec(page)?.[1] ?? '';

/** Everything that an operator would paste: commands, and the lines that a diff adds. */
function pastedIn(page: string): string[] {
  const blocks = [...page.matchAll(/^```(sh|diff)\n([^]*?)\n```/gm)];
  return blocks.flatMap(([, kind, text]) => text!.split('\n').filter((line) => kind === 'sh' || /^\+[^+]/.test(line)));
}

function assertNothingGuessed(site: GeneratedSite, page: string, newImage: string | null): void {
  const { platform, image, hidden } = site;
  const pasted = pastedIn(page).join('\n');
  const decisions = decisionsIn(page);
  const hasContainers = platform !== 'script' && platform !== 'configurations';
  for (const used of pasted.match(/[\w./-]*rocketmq[\w-]*:[\w.-]+/g) ?? [])
    assert.ok([image, newImage, 'apache/rocketmq:5.3.3'].includes(used), `${used} is invented`);
  assert.doesNotMatch(pasted, /<[\w' ]+ of |<[a-zR]|\(host name\)|[ :]~\//);
  if (hasContainers) assert.doesNotMatch(pasted, /sh bin\/mq|systemctl|kill /, 'a container is treated as a host');
  if (page.includes('angle brackets')) assert.match(decisions, /rehearse again/i);
  if (hidden === 'brokerIP1' && !hasContainers) assert.doesNotMatch(pasted, /broker-[ms]:10911/);
}

test('a command is printed only if all of its inputs were read; otherwise a decision says how to give them', async () => {
  const outcomes = new Set<string>();
  const property = fc.property(generatedSites, fc.boolean(), async (site, namesImage) => {
    const hasContainers = site.platform !== 'script' && site.platform !== 'configurations';
    const newImage = namesImage && hasContainers && site.hasCommand ? 'example.com/own/rocketmq-server:new' : null;
    const images = newImage === null ? {} : { [site.image]: newImage };
    const planned = await runbookForFiles(filesOfSite(site), { images }).catch((thrown: unknown) => thrown as Error);
    if (planned instanceof Error) {
      const isUnknown = (hasContainers && !site.hasCommand) || site.hidden === 'brokerName';
      assert.ok(planned instanceof SetupError && isUnknown, String(planned.stack));
      outcomes.add('refused');
      return;
    }
    const page = renderMarkdown(planned.runbook);
    assertNothingGuessed(site, page, newImage);
    if (newImage !== null) assert.ok(pastedIn(page).join().includes(newImage) && !page.includes('Which image'));
    outcomes.add(page.includes('angle brackets') ? 'withheld' : 'printed');
  });
  await fc.assert(property, { numRuns: 50 });
  assert.equal(outcomes.size, 3, [...outcomes].join());
});

test('the running release is read from a start command, and is otherwise an open decision and no fact', async () => {
  const site = { platform: 'script', hasCommand: true, namesrv: 'elsewhere', hidden: null } as const;
  const pageWith = async (image: string) => pageOf(await dryRunOf(filesOfSite({ ...site, image }), { to: '5.3.3' }));
  const read = await pageWith('mq:4.9.4');
  const assumed = await pageWith('mq');
  assert.match(read, /upgrades from 4\.9\.4 to /);
  assert.doesNotMatch(decisionsIn(read), /Which release/);
  assert.match(assumed, /upgrades from 4\.9\.7 \(assumed\)[^]*Which release do you run now\?.* --from /);
  assert.doesNotMatch(assumed, /which you run now|--from apache:/);
});

test('a NameServer file that only its position ties to an address is an open decision', async () => {
  const decisionsWith = async (secondPort: number) => {
    const broker = `brokerName=a\nbrokerIP1=mq\nnamesrvAddr=east:9876;west:${secondPort}\n`;
    const files = {
      'broker.conf': broker,
      'namesrv-1.conf': 'listenPort=9876\n',
      'namesrv-2.conf': `listenPort=${secondPort}\n`,
    };
    return decisionsIn(pageOf(await dryRunOf(files, { goal: 'nameservers' })));
  };
  assert.match(await decisionsWith(9876), /namesrv-2\.conf the file of the NameServer west:9876\?.* --host /);
  assert.doesNotMatch(await decisionsWith(9877), /by position/);
});

test('pods whose configuration is unknown are refused, and get kubectl steps once their command names it', async () => {
  const folder = path.join(casesFolder, 'pods-without-command');
  await assert.rejects(dryRun([folder], { to: '5.3.3' }), (thrown: Error) => {
    assert.match(thrown.message, /mq\.yaml:45: which configuration file does each pod of broker read\?/);
    assert.match(thrown.message, liveAlternative);
    return true;
  });
  const command = '$&\n          command: [sh, mqbroker, -c, /conf/$(HOSTNAME).conf]';
  const manifest = readFileSync(path.join(folder, 'mq.yaml'), 'utf8').replace(/image: .*/, command);
  const page = pageOf(await dryRunOf({ 'mq.yaml': manifest }, { to: '5.3.3' }));
  assert.match(page, /upgrades from 4\.9\.4 to 5\.3\.3/);
  assert.deepEqual(
    pastedIn(page).filter((line) => !/^(?:\{ )?kubectl |^\+|doctor|rehearse/.test(line)),
    [],
  );
  for (const pod of [0, 1, 2]) assert.ok(page.includes(`kubectl delete pod broker-${pod}`));
  assert.match(
    decisionsIn(page),
    /Where do the NameServers run\?[^]*--image registry\.example\.com\/rocketmq-broker:4\.9\.4=/,
  );
});

test("an image under Apache's former name is replaced with the current one, with a question about the stores' owner", async () => {
  const page = pageOf(await dryRun([path.join(casesFolder, 'former-image')], { to: '5.3.3' }));
  assert.ok(pastedIn(page).includes('docker pull apache/rocketmq:5.3.3'));
  assert.doesNotMatch(page, /rocketmqinc\/rocketmq:5/);
  assert.match(decisionsIn(page), /Can the user of apache\/rocketmq:5\.3\.3 write to the stores\?/);
  assert.match(page, /## Verdict\n.*\n(- .*\n)+\n.*\n\nNothing was rehearsed/);
});

test('--image is refused for an image that no server runs, and a release that the files contradict is a decision', async () => {
  const folder = path.join(casesFolder, 'former-image');
  await assert.rejects(dryRun([folder], { image: ['mq:1=mq:2'] }), /no server runs mq:1\. Their images: rocketmqinc/);
  const page = pageOf(await dryRun([folder], { from: '4.9.7' }));
  const decisions = decisionsIn(page);
  assert.doesNotMatch(page, /You chose/);
  assert.match(decisions, /By your files, names runs 4\.4\.0, not 4\.9\.7/);
  assert.match(decisions, /Which release do you upgrade to\?/);
});

test('a command on a store in an unknown home folder is left to the operator', async () => {
  const site = { platform: 'configurations', image: '', hasCommand: true, namesrv: 'elsewhere' } as const;
  const controller =
    'controllerDLegerGroup=c\ncontrollerDLegerPeers=n0-c:9878\ncontrollerDLegerSelfId=n0\ncontrollerStorePath=/c\n';
  const backupWith = async (hidden: GeneratedSite['hidden']) => {
    const files = { ...filesOfSite({ ...site, hidden }), 'controller.conf': controller };
    const { partsOf, runbook } = await runbookForFiles(files, { plan: 'master-slave-by-copy' });
    return [commandsAmong(partsOf('keep', 'broker-s')).length, /In whose home folder/.test(runbook.decisions.join())];
  };
  assert.deepEqual(await backupWith(null), [2, false]);
  assert.deepEqual(await backupWith('storePathRootDir'), [0, true]);
});

test('a value that a script fills in at the start appears in no command', async () => {
  const conf = 'brokerName=orders\nbrokerIP1=$MY_IP\nnamesrvAddr=10.0.0.9:9876\n';
  const script = `cat > /etc/b.conf <<EOF\n${conf}EOF\nsh /opt/mq/bin/mqbroker -c /etc/b.conf &\n`;
  const page = pageOf(await dryRunOf({ 'start.sh': script }, { plan: 'fixed-roles' }));
  assert.doesNotMatch(pastedIn(page).join('\n'), /MY_IP/);
  assert.match(decisionsIn(page), /What is brokerIP1 in \S+start\.sh:3\?/);
});

test("mqshutdown is found from the container's command, or is an open decision", async () => {
  const site = {
    platform: 'compose',
    image: 'example/rocketmq:4.9.4',
    hasCommand: true,
    namesrv: 'with command',
    hidden: null,
  } as const;
  const stopsWith = async (command: string) => {
    const files = filesOfSite(site);
    const compose = files['compose.yaml']!.replaceAll('sh mqbroker', command);
    const { partsOf, rollbackOf } = await runbookForFiles({ ...files, 'compose.yaml': compose });
    const stops = [partsOf('stop', 'broker-s'), rollbackOf('start', 'broker-s')];
    return stops.map((parts) => /broker-s sh (\S+) broker/.exec(commandsAmong(parts).join())?.[1] ?? null);
  };
  assert.deepEqual(await stopsWith('sh bin/mqbroker'), ['bin/mqshutdown', 'bin/mqshutdown']);
  assert.deepEqual(await stopsWith('/opt/mq-4.9.4/bin/mqbroker'), ['/opt/mq-4.9.4/bin/mqshutdown', null]);
  assert.deepEqual(await stopsWith('mqbroker'), [null, null]);
  const { preparation } = await runbookFor({ paths: ['compose-own-image'] });
  assert.ok(!commandsAmong(preparation).some((line) => line.startsWith('docker pull')));
});

const plain = { image: 'apache/rocketmq:4.9.7', hasCommand: true, namesrv: 'with command', hidden: null } as const;

test('the commands use the container engine of the script', async () => {
  const files = filesOfSite({ ...plain, platform: 'docker run' });
  const { runbook } = await runbookForFiles({ ...files, 'run.sh': files['run.sh']!.replaceAll('docker', 'podman') });
  const pasted = pastedIn(renderMarkdown(runbook)).join('\n');
  assert.match(pasted, /^podman exec broker-s sh mqshutdown broker; podman stop/m);
  assert.doesNotMatch(pasted, /docker/);
});

test('a workload without replicas is not scaled', async () => {
  const manifest = filesOfSite({ ...plain, platform: 'kubernetes' })['mq.yaml']!;
  const { runbook, partsOf } = await runbookForFiles({ 'mq.yaml': manifest.replaceAll('StatefulSet', 'DaemonSet') });
  assert.deepEqual(commandsAmong(partsOf('stop', 'broker-s')), []);
  assert.match(runbook.decisions.join('\n'), /^How do you stop and start the DaemonSet broker-s\?/m);
});

test('a refusal that rests on the assumed release says so', async () => {
  const files = filesOfSite({ ...plain, platform: 'configurations' });
  await assert.rejects(dryRunOf(files, { to: '4.9.4' }), /so 4\.9\.7 was assumed\. Name yours with --from\.$/);
});
