import { interruptSignal } from '../lab/machine/interrupts.ts';
import { mqadminCredentials } from '../model/cluster/access.ts';
import { ReadOnlyClient } from '../model/cluster/read-only-client.ts';
import { probeResultJson } from '../operate/watch/probe-result.ts';
import { lineView, screenView } from '../operate/watch/view.ts';
import { watch } from '../operate/watch/watch.ts';
import { parseNamesrvAddresses } from './doctor/live.ts';
import { runWithExitCode, createCommandParser } from './program.ts';
import { type CommandResult, resultText } from '../base/text/result.ts';
import { exitCodeOf } from '../base/verdict.ts';
import { shellQuoted, switchlabCommand } from '../base/text/own-command.ts';

const program = createCommandParser('watch')
  .description('Shows what happens in a running cluster. It sends only read-only requests, unless --probe is given.')
  .argument('<namesrvAddr>', 'NameServer addresses, separated by semicolons')
  .option('--json', 'print one line of JSON per event')
  .option('--probe <topic>', 'send and read one message per second on this topic, and report outages and lost messages')
  .addHelpText(
    'after',
    '\nCtrl-C stops it and prints a summary.\nExit codes: 0 everything was checked, 1 the probe lost messages, 2 a server or a message could not be checked, 3 it cannot start.',
  );

program.action((namesrvAddr: string, { json = false, probe = null }: { json?: boolean; probe?: string | null }) =>
  runWithExitCode(async () => {
    const namesrvAddrs = parseNamesrvAddresses('watch', namesrvAddr);
    const access = mqadminCredentials(process.env);
    // A healthy but busy broker can take 2 s to respond.
    await using client = new ReadOnlyClient({ ...access, answerMs: 3000 });
    const { stdout } = process;
    const isScreen = stdout.isTTY && process.env.TERM !== 'dumb' && !json;
    let view: ReturnType<typeof lineView> | null = null;
    const unread = new AbortController();
    // Stop when the reader, such as `head`, closes the pipe.
    stdout.on('error', () => unread.abort());
    const signal = AbortSignal.any([interruptSignal(), unread.signal]);
    const { verdict, summary, probed } = await watch({
      client,
      access,
      namesrvAddrs,
      probeTopic: probe,
      signal,
      // While the full-screen view is up, extra lines would corrupt it.
      say: (line) => (view === null || !isScreen || signal.aborted ? console.error(line) : undefined),
      viewOf: () => (view = isScreen ? screenView(stdout) : lineView((line) => console.log(line), json)),
    });
    const end = {
      time: new Date().toISOString(),
      event: 'end',
      about: 'watch',
      text: summary[0],
      outcome: verdict.outcome,
    };
    if (json) console.log(probed === null ? JSON.stringify(end) : probeResultJson(probed, verdict));
    const result: CommandResult = {
      verdict: summary[0]!,
      evidence: summary.slice(1),
      notTested: [
        ...(probe === null ? ['sending, reading and message loss (--probe)'] : []),
        'changes between two polls',
      ],
      next: [
        'Check the settings and the state of the cluster:',
        switchlabCommand('doctor', `--live ${shellQuoted(namesrvAddr)}`),
      ],
    };
    const output = json ? process.stderr : stdout;
    output.write(`\n${resultText(result, output)}\n`);
    return exitCodeOf(verdict);
  }),
);
await program.parseAsync();
