import assert from 'node:assert/strict';
import { test } from 'node:test';
import { smallerGroups } from '../../campaign/shrink.ts';
import { serverStates } from '../../../lab/assertions/states.ts';
import { faultNames, faults } from '../../../lab/faults/faults.ts';
import { roles } from '../../../lab/settings/role.ts';
import { serverPhraseTexts } from '../../../lab/trial/who.ts';
import { listSteps } from '../steps/step-list.ts';
import { renderOverview } from '../steps/step-overview.ts';
import {
  loadParameterValues,
  loadSteps,
  type StepDefinitionInfo,
  stepDefinitionsById,
} from '../runner/step-library.ts';
import { selectScenarios } from './select-scenarios.ts';

const listed = await listSteps();
const steps = [...stepDefinitionsById(await loadSteps()).values()];

function fitting(sentence: string, among: readonly StepDefinitionInfo[]): string[] {
  return among.filter(({ fits }) => fits(sentence)).map(({ text }) => text);
}

test('no step uses a parameter type that is not defined', async () => {
  assert.deepEqual(Reflect.get(await loadSteps(), 'undefinedParameterTypes'), []);
});

test('every server selector combines with every fault, and every state with the servers of its role', () => {
  const servers = { broker: 'the master', controller: 'the controllers', namesrv: 'every NameServer' };
  const sentences = [
    ...serverPhraseTexts.map((who) => `${who} is paused`),
    ...faultNames.flatMap((name) => [`the master ${faults[name].what}`, `2 slaves ${faults[name].what} for 300 ms`]),
    ...roles.flatMap((role) => Object.keys(serverStates[role]).map((state) => `${servers[role]} ${state}`)),
  ];
  for (const sentence of sentences) assert.equal(fitting(sentence, steps).length, 1, sentence);
});

test('every broker group used to shrink a schedule is one that a step can start', async () => {
  const groups = (await loadParameterValues()).get('group')!;
  for (const name of Object.entries(smallerGroups).flat(2)) assert.ok(groups.includes(name), name);
});

test('scenario titles are unique, and none begins with a pronoun such as "it"', async () => {
  const titles = (await selectScenarios(['features'], null)).map(({ name }) => name);
  assert.deepEqual(
    titles.filter((title, i) => titles.indexOf(title) !== i),
    [],
  );
  assert.deepEqual(
    titles.filter((title) => /^(it|its|they|them|this|that|the others?)\b/i.test(title)),
    [],
  );
});

test("listSteps gives each step's keyword, examples and prerequisites, and supports search by word", async () => {
  const replaced = listed.find(({ text }) => text === 'another replica becomes master and accepts writes');
  assert.equal(replaced?.keyword, 'Then');
  assert.match(replaced?.order ?? '', /^after: the master is killed/);
  const found = await listSteps('MASTER paused');
  assert.ok(found.some(({ examples }) => examples.includes('the master is paused')));
  const shown = {
    partition: 'the network from',
    latency: 'slow network',
    freeze: 'is paused',
    crash: 'is killed',
    rolling: 'restart',
  };
  for (const [word, text] of Object.entries(shown))
    assert.ok(
      (await listSteps(word)).some(({ examples }) => examples.join().includes(text)),
      word,
    );
  assert.ok(found.length < listed.length);
  assert.deepEqual(await listSteps('nobody-wrote-this'), []);
});

test('the step overview lists every fault, and every step on its own line with its keyword', async () => {
  const overview = renderOverview(listed, await loadParameterValues());
  for (const name of faultNames) assert.ok(overview.includes(faults[name].what), name);
  for (const { name } of listed.filter(({ text }) => !text.includes('{')))
    assert.ok(overview.includes(`\n  ${name}\n`), name);
});
