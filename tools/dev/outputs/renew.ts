// Renews the outputs in the pages: `node tools/dev/outputs/renew.ts [NAME…]`. Named examples are run again. Without
// names, an example that starts servers is run only if it is new, or if its command or wording has changed and its
// stored results cannot be printed instead.
import { SetupError } from '../../base/errors.ts';
import { allExamples, type DocumentedExample, outputFromFirstShownLine, writeOutputIntoPage } from './examples.ts';
import { phrasesFoundInOutput, phrasesOfProductSource } from './phrases.ts';
import {
  isRepeatable,
  readRecording,
  recordExample,
  type CommandOutput,
  reprintRecording,
  writeRecording,
} from './recording.ts';

// The pages show output as it is written to a pipe: without colours, and not wrapped to the width of this terminal.
process.stdout.isTTY = false;
const named = process.argv.slice(2);
const examples = Map.groupBy(allExamples(), ({ name }) => name);
const product = phrasesOfProductSource();

for (const name of named.length > 0 ? named : examples.keys()) {
  try {
    const shown = examples.get(name);
    if (shown === undefined)
      throw new SetupError(`No page has the example ${name}. Examples: ${[...examples.keys()].join(', ')}.`);
    const { output, ...run } = await renewed(shown[0]!);
    // Drop the lines before those that a page shows, so that a change in them does not require a new run.
    const kept = outputFromFirstShownLine(output, shown);
    writeRecording(name, { ...run, lines: kept.split('\n'), phrases: phrasesFoundInOutput(kept, product) });
    for (const example of shown) writeOutputIntoPage(example, kept);
  } catch (thrown) {
    if (!(thrown instanceof SetupError)) throw thrown;
    console.error(thrown.message);
    process.exitCode = 1;
  }
}

async function renewed(example: DocumentedExample): Promise<CommandOutput> {
  const kept = named.length > 0 || isRepeatable(example) ? null : readRecording(example.name);
  if (kept?.command === example.command) {
    const { output, outdated } = await reprintRecording(example.name, kept, product);
    if (outdated.length === 0) return { command: kept.command, hardware: kept.hardware, output };
  }
  console.log(`${example.name}: ${example.command}`);
  return await recordExample(example);
}
