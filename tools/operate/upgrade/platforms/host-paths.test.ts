import assert from 'node:assert/strict';
import { test } from 'node:test';
import { commandsAmong, runbookForFiles } from '../testing/cases.fixture.ts';
import { composeFiles, kubernetesFiles } from '../testing/containers.fixture.ts';
import { instructionText } from '../runbook/instruction-text.ts';

const plan = { plan: 'master-slave-by-copy' };
const controller = {
  'controller.conf': 'controllerDLegerGroup=mq\ncontrollerDLegerPeers=n0-10.0.0.9:9878\ncontrollerDLegerSelfId=n0\n',
};

async function mounted(source: string) {
  const compose = composeFiles['compose.yaml']!.replace('"broker-a-s:/home', () => `"${source}:/home`);
  const { partsOf, runbook } = await runbookForFiles({ ...composeFiles, ...controller, 'compose.yaml': compose }, plan);
  const textOf = (verb: 'keep' | 'clear' | 'copy') =>
    instructionText({ host: null, parts: partsOf(verb, 'broker-a-s') });
  return { backup: partsOf('keep', 'broker-a-s'), textOf, decisions: runbook.decisions.join('\n') };
}

test("a command on a container's store uses the host path of its bind mount", async () => {
  const { backup, textOf } = await mounted('/srv/s');
  assert.deepEqual(commandsAmong(backup), ['mkdir /srv/s.kept', 'cp -a /srv/s/. /srv/s.kept/']);
  assert.match(textOf('clear'), /store is a path in the container\. On the host, it is \/srv\/s\./);
  assert.match(textOf('copy'), /run: rsync -aS --delete <host of broker-a>:<store of broker-a>\/ /);
});

test('a copy between the bind mounts of one Docker host is filled in', async () => {
  const compose = composeFiles['compose.yaml']!.replaceAll(/"(broker-a[\w-]*):\/home/g, '"/srv/$1:/home');
  const { partsOf } = await runbookForFiles({ ...composeFiles, ...controller, 'compose.yaml': compose }, plan);
  const parts = partsOf('copy', 'broker-a-s');
  assert.equal(commandsAmong(parts)[0], 'rsync -aS --delete /srv/broker-a/ /srv/broker-a-s/');
  assert.doesNotMatch(JSON.stringify(parts), /</);
});

test('a relative bind mount stays relative to the Compose file', async () => {
  const { backup } = await mounted('./data/s');
  assert.deepEqual(backup[1], {
    kind: 'command',
    argv: ['mkdir', './data/s.kept'],
    host: null,
    beside: 'compose.yaml',
  });
});

test('for a store on a volume, a variable path or a pod, the runbook asks for the path and prints no command', async () => {
  for (const source of ['broker-a-s', '${DATA:-./data}/s', '~/s']) {
    const { backup, decisions } = await mounted(source);
    assert.deepEqual(commandsAmong(backup), [], source);
    assert.match(decisions, /^Where is the store of broker-a-s on its host .* docker inspect/m);
  }
  const { runbook } = await runbookForFiles({ ...kubernetesFiles, ...controller }, plan);
  assert.match(runbook.decisions.join('\n'), /^Where is the store of .* in a pod that mounts the volume/m);
  assert.doesNotMatch(
    commandsAmong(runbook.steps.flatMap(({ hand }) => hand.flatMap(({ parts }) => parts))).join(),
    /store/,
  );
});
