import { mkdir, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { execa } from 'execa';
import { jvmHostsFileText } from '../settings/hosts-text.ts';
import { assertPartsInstalled, installApache } from '../targets/apache-installation.ts';
import { fetchArtifactJars } from '../targets/apache-library.ts';
import { skipVerificationOption } from '../targets/class-data-archives.ts';
import { cachedJavaBuild } from './cached-build.ts';
import { clientArchiveOptions } from './client-archive.ts';
import type { StockClient } from './client-program.ts';
import { projectRoot } from '../../base/paths/project-root.ts';

type ClientVersion = '4.9.7' | '5.3.3';
export const grpcVersion = '5.0.8';

/** The programs that must be on the PATH. Maven fetches the jars. */
export const javaTools: readonly string[] = ['java', 'javac', 'mvn'];

interface JavaRun {
  readonly mainClass: string;
  readonly args: readonly string[];
  /** The working folder and home, which also holds the log files. Created if missing. */
  readonly folder: string;
  /** The content of the hosts file, which is the JVM's only resolver. */
  readonly hosts?: string;
}

/** The client and tools jars of one release, with the programs of `java/` compiled against them. */
export interface JavaClient extends StockClient {
  /**
   * Runs a class and returns its output when it exits or at the deadline.
   * @param home ROCKETMQ_HOME, or null for that of the release
   */
  output(run: JavaRun, deadlineMs: number, home: string | null): Promise<{ stdout: string; stderr: string }>;
}

/** These JVMs run for only seconds, so they use a small heap and only the C1 compiler, and do not verify classes. */
const javaOptions = [
  '-Xmx256m',
  '-XX:+UseSerialGC',
  '-XX:TieredStopAtLevel=1',
  '-Xshare:auto',
  '-XX:+UnlockDiagnosticVMOptions',
  skipVerificationOption,
];
/** The route polling interval of these programs. A stock client's default is 30 s. */
const routePollMs = 1_000;
const sourceFolder = path.join(projectRoot, 'tools/lab/stock-clients/java');
const programs = { producer: 'StockProducer', consumer: 'StockConsumer' } as const;

/** Fetches the jars and compiles the programs, both into the user's cache. Throws `SetupError`. */
export async function prepareJavaClient(version: ClientVersion): Promise<JavaClient> {
  const installation = await installClient(version);
  const { lib, home } = installation;
  const jars = path.join(lib, '*');
  const classes = await cachedJavaBuild(version, sourceFolder, [jars]);
  const env = { ROCKETMQ_HOME: home };

  const plain = (run: JavaRun) => javaArguments(version, [jars, classes], run);
  const archive = await clientArchiveOptions(installation, classes, (folder) =>
    plain({ mainClass: 'Training', args: [], folder }),
  );
  const commandLine = async (run: JavaRun) => [...archive, ...(await plain(run))];

  return {
    name: `java:${version}`,
    version,
    routePollMs,
    async command(program, args, folder) {
      const run = { mainClass: programs[program], args, folder };
      return { command: 'java', args: await commandLine(run), env };
    },
    async output(run, deadlineMs, otherHome) {
      const args = await commandLine(run);
      const options = { cwd: run.folder, stdin: 'ignore', timeout: deadlineMs, reject: false } as const;
      return await execa('java', args, { ...options, env: { ROCKETMQ_HOME: otherHome ?? home } });
    },
  };
}

/**
 * Fetches the jars of the remoting client, the gRPC client or both, and returns their class path. Throws `SetupError`.
 */
export async function clientJars(version: ClientVersion | null, hasGrpc: boolean): Promise<string[]> {
  const remoting = version === null ? [] : [(await installClient(version)).lib];
  const grpc = hasGrpc ? [await fetchArtifactJars({ artifact: 'rocketmq-client-java', version: grpcVersion })] : [];
  // The server jars contain different gRPC classes with the same names, so the gRPC client's jars come first.
  return [...grpc, ...remoting].map((lib) => path.join(lib, '*'));
}

async function installClient(version: ClientVersion) {
  const installation = await installApache(version, version === '4.9.7' ? 'old' : 'new');
  assertPartsInstalled(version, installation, ['client', 'tools']);
  return installation;
}

/**
 * Writes the files that the process needs into its folder.
 * @returns the arguments for `java`
 */
export async function javaArguments(
  version: ClientVersion,
  classPath: readonly string[],
  { mainClass, args, folder, hosts = jvmHostsFileText({}) }: JavaRun,
): Promise<string[]> {
  const logback = path.join(folder, 'logback.xml');
  const hostsFile = path.join(folder, 'hosts');
  await mkdir(folder, { recursive: true });
  await writeFile(logback, logbackText(version));
  await writeFile(hostsFile, hosts);
  return [
    ...javaOptions,
    `-Duser.home=${folder}`,
    `-Djdk.net.hosts.file=${hostsFile}`,
    `-Drmq.logback.configurationFile=${logback}`,
    `-Dlogback.configurationFile=${logback}`,
    '-Drocketmq.client.logUseSlf4j=true',
    `-DroutePollMs=${routePollMs}`,
    '-cp',
    classPath.join(':'),
    mainClass,
    ...args,
  ];
}

/**
 * Logs warnings to standard error, because standard output is reserved for the protocol. 5.x ships a relocated logback.
 */
function logbackText(version: ClientVersion): string {
  const packages = version === '4.9.7' ? '' : 'org.apache.rocketmq.logging.';
  return `<configuration>
  <appender name="stderr" class="${packages}ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder><pattern>%d{HH:mm:ss.SSS} %level %logger{0} %msg%n</pattern></encoder>
  </appender>
  <root level="WARN"><appender-ref ref="stderr"/></root>
</configuration>
`;
}
