import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { instructionBlock } from '../follow/instruction.ts';
import { wrapMessage } from '../follow/text/operator-message.ts';
import { displayTextLines } from '../runbook/pages/display-text.ts';
import type { StepsFile } from '../runbook/steps-file.ts';
import { type DryRun, dryRunOf, outputsWith } from '../testing/dry-run.fixture.ts';

const broker = (id: number, role: string) =>
  `brokerName=orders\nbrokerIP1=mq${id}\nbrokerId=${id}\nbrokerRole=${role}\nnamesrvAddr=ns:9876\n`;
const pair = { 'm.conf': broker(0, 'ASYNC_MASTER'), 's.conf': broker(1, 'SLAVE') };

async function runOf(steps: string, files: Readonly<Record<string, string>> = pair): Promise<DryRun> {
  await using folder = await temporaryFolder();
  const plan = path.join(folder.path, 'plan.yaml');
  writeFileSync(plan, `steps:\n${steps}\n`);
  return await dryRunOf(files, { from: '4.9.7', to: '5.5.1', plan });
}

const runStep = (script: string) => `  - run: |\n${script.replaceAll(/^/gm, '      ')}`;

const unindented = (text: string) => text.replaceAll(/^ +/gm, '');

/** The first step as each output shows it. */
function outputsOf({ printed, written }: DryRun): Record<string, string> {
  const { steps } = JSON.parse(String(written.get('steps.json'))) as StepsFile;
  const json = JSON.parse(printed.slice(printed.lastIndexOf('\n{'))) as { steps: { hand: string[] }[] };
  const { hand } = steps[0]!;
  return {
    terminal: unindented(displayTextLines(printed.slice(0, printed.lastIndexOf('\n{')))),
    markdown: String(written.get('window.md')),
    html: String(written.get('window.html'))
      .replaceAll(/<[^>]*>/g, '')
      .replaceAll('&lt;', '<'),
    json: json.steps[0]!.hand.join(),
    commands: hand.flatMap(({ commands }) => commands).join(),
    follow: unindented(wrapMessage(instructionBlock(hand), 20)),
  };
}

for (const [what, script] of [
  ['two commands', '/opt/ops/mute.sh {group}\n/opt/ops/backup.sh {group}'],
  ['two calls of mqadmin', 'mqadmin wipeWritePerm -b {group}\nmqadmin addWritePerm -b {group}'],
  ['a here document with a tab', 'cat <<END\n\t{group}\nEND'],
] as const)
  test(`a run step with ${what} has the same lines in every output`, async () => {
    const run = await runOf(runStep(script));
    const expected = script.replaceAll('{group}', 'orders');
    for (const [name, text] of Object.entries(outputsOf(run))) assert.ok(text.includes(expected), name);
    assert.equal(run.printed.includes('where they are not indented'), script.includes('<<'));
    for (const [name, bytes] of run.written) assert.ok(!bytes.includes('⏎'), name);
  });

test('a command keeps its lines if the operator has to fill in a path', async () => {
  const compose = `services:
  ns: { image: "apache/rocketmq:4.9.7", command: sh mqnamesrv }
  mq0:
    image: apache/rocketmq:4.9.7
    command: sh mqbroker -c /etc/mq.conf
    volumes: [./m.conf:/etc/mq.conf, data:/home/rocketmq/store]
`;
  const run = await runOf(runStep('du {store}\nsync'), { 'm.conf': pair['m.conf'], 'compose.yaml': compose });
  for (const [name, text] of Object.entries(outputsOf(run))) assert.match(text, /du .*store of.*\nsync/, name);
});

test('an unknown placeholder is an open decision, with its line and the nearest name', async () => {
  const { printed, written } = await runOf(
    [
      '  - run: /opt/ops/tell.sh {grup}',
      '  - { pause: 1s, note: "Call the owner of {master.hots}." }',
      '  - { run: "mute {group}", rollback: { run: [unmute, "{clustr}"] } }',
    ].join('\n'),
  );
  for (const text of [printed, String(written.get('runbook.md'))]) {
    assert.match(text, /plan\.yaml:2 +\{grup\} is not a placeholder.* Did you mean \{group\}\?.*upgrade\/placeholders/);
    assert.match(text, /plan\.yaml:3 +\{master\.hots\} is not a placeholder/);
    assert.match(text, /plan\.yaml:4 +\{clustr\} is not a placeholder/);
  }
});

test("the braces of a shell's variables and of other programs are no placeholders", async () => {
  const script = `curl -w %{http_code} \${HOME} \${host} {a,b} {} {{.Id}} {.items} x{2} {name}`;
  const run = await runOf(runStep(script));
  assert.doesNotMatch(run.printed, /is not a placeholder/);
  assert.ok(outputsOf(run).commands!.startsWith(script.replace('{name}', '')));
});

test('a placeholder without quotes in a list of words is refused at its line', async () => {
  const step = (word: string) => `  - { pause: 1s, note: [{ read: [mqadmin, brokerStatus, -b, ${word}, -x, 1] }] }`;
  await assert.rejects(runOf(step('{address}')), { message: /plan\.yaml:2\b.*quotes/s });
  const quoted = await runOf(step('"{address}"'));
  assert.match(quoted.printed, /brokerStatus -b mq0:10911 -x 1/);
  assert.deepEqual(outputsWith(quoted, '[object'), []);
});

test('a step that deletes a topic says how the deletion reaches the slaves', async () => {
  const { markdown } = outputsOf(
    await runOf(
      '  - load: off\n  - wait: caught up\n  - mqadmin: deleteTopic -t Probe -c DefaultCluster\n  - load: on',
    ),
  );
  assert.match(markdown!, /send the deletion to each slave[^]*mqadmin deleteTopic -t Probe/);
});
