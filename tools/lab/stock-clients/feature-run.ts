import path from 'node:path';
import { temporaryFolder } from '../machine/folders.ts';
import { lastLinesOfFile } from '../machine/processes.ts';
import { ProcessExit } from '../../base/errors.ts';
import { type FeatureEvent, type FeatureVerdict, judgeFeature } from '../judge/client-feature.ts';
import { keysOf } from '../judge/history/ledger.ts';
import { cachedJavaBuild } from './cached-build.ts';
import { startProgram } from './client-program.ts';
import type { Account } from '../../../reference-impl/remoting/types.ts';
import { signingEnvironment } from './signing.ts';
import { clientJars, javaArguments } from './java-client.ts';
import { projectRoot } from '../../base/paths/project-root.ts';

/**
 * The client features that can be tested, by their names in `features/Features.java`. The `grpc` features need a Proxy.
 */
export const clientFeatures = {
  timer: 'timer messages, and their recall',
  transaction: 'transactions, including those that the broker has to check',
  pop: 'a push consumer in POP mode (clientRebalance=false)',
  sql: 'a subscription with an SQL92 expression',
  request: 'request and reply',
  'grpc-simple': 'gRPC: a simple consumer',
  'grpc-push': 'gRPC: a push consumer with an SQL92 expression, and a message that is refused once',
  'grpc-fifo': 'gRPC: ordered messages',
  'grpc-delay': 'gRPC: timer messages',
  'grpc-transaction': 'gRPC: transactions',
} as const;
export type ClientFeature = keyof typeof clientFeatures;

export interface ClientFeatureRun {
  readonly features: readonly ClientFeature[];
  readonly namesrvAddr: string;
  /** The address of the Proxy, or empty if there is none. */
  readonly proxyAddr: string;
  /** The account that remoting clients sign with, or null without access control. */
  readonly account: Account | null;
  readonly messages: number;
  readonly perSecond: number;
  /**
   * Causes the loss of a server. It is called when half of the messages have been sent. If null, no server is lost and
   * duplicates are not allowed.
   */
  readonly loseServer: (() => Promise<void>) | null;
  readonly say: (line: string) => void;
}

const shownMax = 5;
const version = '5.3.3';
const sourceFolder = path.join(projectRoot, 'tools/lab/stock-clients/features');
/** The source file for signing requests, which is shared with the programs in the `java` folder. */
const signing = path.join(projectRoot, 'tools/lab/stock-clients/java/Signing.java');

/**
 * Fetches the clients' jars and compiles the programs, both cached. Throws `SetupError`.
 * @returns the class path
 */
export async function prepareClientFeatures(): Promise<string[]> {
  const jars = await clientJars(version, true);
  const classes = await cachedJavaBuild('features', sourceFolder, jars, [signing]);
  return [classes, ...jars];
}

/** Runs the features concurrently in one process, each with its own messages. Returns true if all of them work. */
export async function runClientFeatures(run: ClientFeatureRun): Promise<boolean> {
  const { features, namesrvAddr, proxyAddr, account, messages, perSecond, loseServer, say } = run;
  const classPath = await prepareClientFeatures();
  await using folder = await temporaryFolder();
  const numbers = [messages, perSecond].map(String);
  const args = await javaArguments(version, classPath, {
    mainClass: 'Features',
    args: [namesrvAddr, proxyAddr, ...numbers, String(loseServer !== null), ...features],
    folder: folder.path,
  });
  /** The result of `loseServer`. A failure is rethrown after the client has exited. */
  const losing: Promise<PromiseSettledResult<void>[]>[] = [];
  const events = new Map<string, FeatureEvent[]>(features.map((feature) => [feature, []]));
  let isDone = false;
  const logFile = path.join(folder.path, 'client.log');
  const line = { command: 'java', args, env: { ROCKETMQ_HOME: folder.path, ...signingEnvironment(account) } };
  await using program = await startProgram({ ...line, title: 'client', folder: folder.path, logFile }, (text) => {
    if (isDone) return;
    const [feature, event, key = '', detail] = text.split('\t');
    if (events.has(feature!)) events.get(feature!)!.push({ event: event as FeatureEvent['event'], key, text: detail });
    else if (text === 'half') losing.push(Promise.allSettled([loseServer?.()]));
    else if (text === 'done') isDone = true;
    else say(text);
  });
  await program.ended;
  const failed = (await Promise.all(losing)).flat().find(({ status }) => status === 'rejected');
  if (failed?.status === 'rejected') throw failed.reason;
  if (!isDone) throw program.failure ?? new ProcessExit(`The client exited early:\n${lastLinesOfFile(logFile)}`);
  const verdicts = Array.from(events, ([feature, featureEvents]) => {
    const verdict = judgeFeature(featureEvents, loseServer !== null);
    for (const text of resultLines(feature, featureEvents, verdict)) say(text);
    return verdict;
  });
  return verdicts.every(({ works }) => works);
}

function resultLines(feature: string, events: readonly FeatureEvent[], verdict: FeatureVerdict): string[] {
  const { works, missing, repeated, unwanted } = verdict;
  const { acknowledged = [], withdrawn = [], failed = [], mistake = [] } = Object.groupBy(events, ({ event }) => event);
  const examples = Object.entries({ missing, twice: repeated, 'came, and should not have': unwanted })
    .filter(([, keys]) => keys.size > 0)
    .map(
      ([what, keys]) =>
        `  ${what}: ${[...keys].sort().slice(0, shownMax).join(' ')}${keys.size > shownMax ? ' …' : ''}`,
    );
  return [
    `${feature}: ${works ? 'works' : 'FAILS'}. ${keysOf(acknowledged).size} messages to come, ${missing.size} missing, ` +
      `${repeated.size} twice; ${keysOf(withdrawn).size} not to come, ${unwanted.size} came`,
    ...examples,
    ...mistake.slice(0, shownMax).map(({ text }) => `  ${text}`),
    ...failed
      .slice(-1)
      .map(({ text }) => `  ${failed.length} sends failed and were tried again, the last with ${text}`),
  ];
}
