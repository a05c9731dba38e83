import { takeCoverage } from 'node:v8';
import { type AddressBook, directAddressBook, readAddressBook } from '../base/address.ts';
import { javaProperties } from '../base/java-options.ts';
import { systemClock } from '../base/clock.ts';
import type { LabDefect } from '../base/defect.ts';
import { systemDisk } from '../base/disk.ts';
import { enableFailpoints } from '../base/failpoints.ts';
import { enableLabFaults } from '../base/lab-faults.ts';
import { type ErrorCode, SwitchlabError, errorText } from '../base/errors.ts';
import { createLog, type Log } from '../base/log.ts';
import type { Release } from '../base/release.ts';
import type { RunningServer } from '../base/running.ts';
import { applyProperties } from '../config/apply.ts';
import { type KeyTable, releaseHasKey } from '../config/key-table.ts';
import { readProperties } from '../config/properties.ts';
import type { ProcessTls } from '../remoting/types.ts';
import { createProcessTls } from '../tls/process-tls.ts';
import { type CommandLine, parseCommandLine, serverUsageText } from './command-line.ts';

type RoleName = 'mqnamesrv' | 'mqcontroller' | 'mqbroker';

export interface RoleContext<C> {
  readonly config: Readonly<C>;
  readonly release: Release;
  readonly log: Log;
  readonly addressBook: AddressBook;
  readonly defect: LabDefect | null;
  /** The path given by -c, or '' if there is none. */
  readonly configFile: string;
  readonly tls: ProcessTls;
}

/**
 * The role-specific parts of a server program; `runServerRole` does the rest. `C` is the role's configuration, and `F`
 * the keys that its file can set.
 */
export interface RoleProgram<C extends object, F extends object = C> {
  readonly name: RoleName;
  readonly fileKeys: KeyTable;
  /**
   * The name of the setting that holds the path given by -c, to which configuration updates are saved. A controller has
   * no such setting.
   */
  readonly configFileKey?: string;
  /** Whether -p and -m work without ROCKETMQ_HOME. False only for the broker. */
  readonly printsWithoutHome: boolean;
  /** Builds the configuration from the file's and command line's values. Throws if it is invalid. */
  config(release: Release, given: Partial<F>): Readonly<C>;
  /** The configuration classes that -p prints, in order, each with its values. */
  printed(config: Readonly<C>): readonly (readonly [table: KeyTable, values: Readonly<Record<string, unknown>>])[];
  readonly importantKeys?: readonly string[];
  /** Warnings about settings that are valid but leave the server unusable. */
  warnings?(config: Readonly<C>): readonly SwitchlabError[];
  /**
   * Starts the role. An implementation should import the server code dynamically, so that -h, -p and configuration
   * errors need not load it.
   */
  start(context: RoleContext<C>): Promise<RunningServer>;
  /** The text that Apache RocketMQ prints on standard output after starting. */
  bootText(context: RoleContext<C>, running: RunningServer): string;
}

/** Exit codes of Apache RocketMQ's startup classes. All other failures exit with 255. */
const exitCodes: Partial<Record<ErrorCode, number>> = {
  COMMAND_LINE_INVALID: 1,
  ROCKETMQ_HOME_MISSING: 254,
  NAMESRV_ADDR_ILLEGAL: 253,
  BROKER_ID_ILLEGAL: 253,
  STORE_CORRUPT: 253,
  MODES_EXCLUSIVE: 252,
};

const stopDeadlineMs = 5000;
const coveragePeriodMs = 1000;

/**
 * Runs a server role as this process. Once it is serving, prints Apache RocketMQ's boot lines and a `ready {addresses}`
 * line. Stops cleanly on SIGTERM and SIGINT. A failed start is reported on standard error and exits with Apache
 * RocketMQ's code.
 */
export async function runServerRole<C extends object, F extends object = C>(program: RoleProgram<C, F>): Promise<void> {
  const log = createLog(program.name);
  process.on('uncaughtException', (error) => {
    log.error({ err: error }, 'uncaught error');
    process.exit(255);
  });
  if (process.env.NODE_V8_COVERAGE !== undefined) setInterval(takeCoverage, coveragePeriodMs).unref();
  try {
    const line = parseCommandLine(process.argv.slice(2));
    if (line.help) print(serverUsageText(program.name));
    else await startRole(program, line, log);
  } catch (thrown) {
    fail(program.name, thrown);
  }
}

async function startRole<C extends object, F extends object>(
  program: RoleProgram<C, F>,
  line: CommandLine,
  log: Log,
): Promise<void> {
  const given = givenValues(program, line, log);
  const home = given.rocketmqHome ?? process.env.ROCKETMQ_HOME;
  if (!program.printsWithoutHome) requireHome(home);
  const config = program.config(line.release, given as Partial<F>);
  if (line.printConfigItem || line.printImportantConfig) return print(configText(program, line, config));
  requireHome(home);
  program.warnings?.(config).forEach((warning) => log.warn({ code: warning.code }, warning.describe()));
  const context: RoleContext<C> = {
    config,
    release: line.release,
    log,
    addressBook: line.addressBook === undefined ? directAddressBook : readAddressBook(line.addressBook),
    defect: line.defect,
    configFile: line.configFile ?? '',
    tls: createProcessTls(javaProperties(process.env), {
      release: line.release,
      log,
      isBroker: program.name === 'mqbroker',
      useTLS: given.useTLS === true,
    }),
  };
  const { SWITCHLAB_FAULTS: faults } = process.env;
  if (faults !== undefined) enableLabFaults(faults, systemDisk, systemClock);
  enableFailpoints(process.env.SWITCHLAB_FAILPOINTS ?? null);
  const starting = program.start(context);
  stopAtSignal(starting, log);
  const running = await starting;
  print(program.bootText(context, running));
  print(`ready ${JSON.stringify(running.addresses)}`);
}

/** Merges the config file with the command line, which overrides it. Logs the file's problems with line numbers. */
function givenValues<C extends object, F extends object>(
  program: RoleProgram<C, F>,
  line: CommandLine,
  log: Log,
): Record<string, unknown> {
  const { configFile, namesrvAddr, release } = line;
  const { configFileKey } = program;
  const pairs = configFile === undefined ? [] : readProperties(configFile);
  const { values, remarks } = applyProperties(program.fileKeys, release, pairs);
  // Never log the value: it may be a secret, especially under a misspelled key.
  for (const { line: at, key, text } of remarks)
    log.warn({ file: configFile, line: at, key }, `${configFile}, line ${at}: ${key}: ${text}`);
  return {
    ...values,
    ...(configFile === undefined || configFileKey === undefined ? {} : { [configFileKey]: configFile }),
    ...(namesrvAddr === undefined ? {} : { namesrvAddr }),
  };
}

function requireHome(home: unknown): void {
  if (home !== undefined && home !== '') return;
  const text =
    'Please set the ROCKETMQ_HOME variable in your environment to match the location of the RocketMQ installation';
  throw new SwitchlabError('ROCKETMQ_HOME_MISSING', text);
}

function configText<C extends object, F extends object>(
  program: RoleProgram<C, F>,
  line: CommandLine,
  config: C,
): string {
  const wanted = line.printConfigItem ? undefined : program.importantKeys;
  const lines: string[] = [];
  for (const [table, values] of program.printed(config)) {
    for (const [key, spec] of Object.entries(table)) {
      if (releaseHasKey(spec, line.release) && (wanted?.includes(key) ?? true))
        lines.push(`${key}=${String(values[key])}`);
    }
  }
  return lines.join('\n');
}

function stopAtSignal(starting: Promise<RunningServer>, log: Log): void {
  let stopping = false;
  const stop = (signal: string) => {
    if (stopping) return;
    stopping = true;
    log.info({ signal }, 'stopping');
    setTimeout(() => {
      log.error({ stopDeadlineMs }, 'not stopped within the deadline');
      process.exit(255);
    }, stopDeadlineMs);
    starting
      .then((running) => running.stop())
      .then(
        () => process.exit(0),
        (thrown: unknown) => {
          log.error({ err: thrown }, 'failed to stop');
          process.exit(255);
        },
      );
  };
  process.on('SIGTERM', stop);
  process.on('SIGINT', stop);
}

function fail(name: RoleName, thrown: unknown): never {
  const known = thrown instanceof SwitchlabError ? thrown : undefined;
  if (known?.code === 'COMMAND_LINE_INVALID') print(serverUsageText(name));
  process.stderr.write(`${known?.describe() ?? (thrown instanceof Error ? thrown.stack : errorText(thrown))}\n`);
  // Apache's controller exits with 255 even when ROCKETMQ_HOME is missing.
  const code = name === 'mqcontroller' && known?.code === 'ROCKETMQ_HOME_MISSING' ? 255 : undefined;
  process.exit(code ?? (known === undefined ? 255 : (exitCodes[known.code] ?? 255)));
}

function print(text: string): void {
  process.stdout.write(`${text}\n`);
}
