import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { test } from 'node:test';
import { allExamples, examplesIn, shownOutput } from './examples.ts';
import { phrasesFoundInOutput, phrasesOfSource, phrasesOfProductSource } from './phrases.ts';
import { readRecording, recordingsFolder, reprintRecording } from './recording.ts';

const examples = allExamples();
const product = phrasesOfProductSource();

for (const { page, name, command, shown, ...excerpt } of examples)
  test(`${page} shows the current output of ${name}; if not, run node tools/dev/outputs/renew.ts`, async () => {
    const recording = readRecording(name);
    assert.equal(recording?.command, command);
    const { output, outdated } = await reprintRecording(name, recording, product);
    assert.deepEqual(outdated, []);
    assert.equal(shown, shownOutput(output, excerpt));
  });

test('every recording is shown by a page', () => {
  const recorded = readdirSync(recordingsFolder).map((file) => file.split('.')[0]);
  assert.deepEqual(new Set(recorded), new Set(examples.map(({ name }) => name)));
});

test('a reworded or extended sentence outdates a recording, even if a comment keeps the old one', async () => {
  const sourceWith = (text: string) => new Set(phrasesOfSource(`// 'messages were lost.'\nsay(count + ' ${text}');`));
  const lines = ['3 messages', '  were lost.'];
  const recording = {
    command: '',
    hardware: '',
    lines,
    phrases: phrasesFoundInOutput(lines.join('\n'), sourceWith('messages were lost.')),
  };
  const outdatedBy = async (text: string) => (await reprintRecording('none', recording, sourceWith(text))).outdated;
  assert.deepEqual(await outdatedBy('messages were lost.'), []);
  for (const text of ['messages are gone.', 'messages were lost. Resend them.'])
    assert.deepEqual(await outdatedBy(text), ['messages were lost.']);
});

test('a page can show the last lines of an output, or those from its result on', () => {
  const output = 'a\nResult: b\nc\nd';
  assert.equal(shownOutput(output, { linesMax: 2, startsAtResult: false }), 'c\nd');
  assert.equal(shownOutput(output, { linesMax: 2, startsAtResult: true }), 'Result: b\nc');
});

test('a marker without its blocks is refused, and does not take those of the next example', () => {
  const opening = (name: string) => `<!-- recorded: ${name} -->\n\`\`\`sh\nls  # list\n\`\`\`\n`;
  const whole = `${opening('b, last 2 lines')}It prints:\n\`\`\`text\nx\n\`\`\`\n`;
  assert.deepEqual(examplesIn('p.md', whole), [
    { page: 'p.md', name: 'b', command: 'ls', linesMax: 2, startsAtResult: false, shown: 'x' },
  ]);
  assert.throws(() => examplesIn('p.md', opening('a') + whole), /p\.md: <!-- recorded: a --> must be followed/);
});
