// Renews the outputs in the pages: `node tools/dev/outputs/renew.ts [NAME…]`. Named examples are run again. Without
// names, an example that starts servers is run only if it is new, or if its command or wording has changed and its
// stored results cannot be printed instead.
import { SetupError } from '../../base/errors.ts';
import { allExamples, type Example, excerptOf, showOutput } from './examples.ts';
import { phrasesIn, productPhrases } from './phrases.ts';
import { isRepeatable, readRecording, record, type CommandOutput, reprint, writeRecording } from './recording.ts';

// The pages show what a pipe gets: no colours, and no wrapping to the width of this terminal.
process.stdout.isTTY = false;
const named = process.argv.slice(2);
const examples = Map.groupBy(allExamples(), ({ name }) => name);
const product = productPhrases();

for (const name of named.length > 0 ? named : examples.keys()) {
  try {
    const shown = examples.get(name);
    if (shown === undefined)
      throw new SetupError(`No page has the example ${name}. Examples: ${[...examples.keys()].join(', ')}.`);
    const { output, ...run } = await renewed(shown[0]!);
    // A change in lines that no page shows must not require a new run.
    const kept = excerptOf(output, Math.max(...shown.map(({ linesMax }) => linesMax)));
    writeRecording(name, { ...run, lines: kept.split('\n'), phrases: phrasesIn(kept, product) });
    for (const example of shown) showOutput(example, kept);
  } catch (thrown) {
    if (!(thrown instanceof SetupError)) throw thrown;
    console.error(thrown.message);
    process.exitCode = 1;
  }
}

async function renewed(example: Example): Promise<CommandOutput> {
  const kept = named.length > 0 || isRepeatable(example) ? null : readRecording(example.name);
  if (kept?.command === example.command) {
    const { output, outdated } = await reprint(example.name, kept, product);
    if (outdated.length === 0) return { command: kept.command, hardware: kept.hardware, output };
  }
  console.log(`${example.name}: ${example.command}`);
  return await record(example);
}
