import path from 'node:path';
import type { Release } from '../../../reference-impl/base/release.ts';
import { jvmHostsFileText } from '../settings/hosts-text.ts';
import { skipVerificationOption } from './class-data-archives.ts';
import { javaMajorVersion, moduleAccessOptions } from './java.ts';
import { listenAgentOption } from './listen-agent.ts';
import type { LaunchSpec } from './target.ts';

/**
 * The JVM's memory options. Heaps are small, because lab processes run for seconds and many share one laptop. Direct
 * memory is larger: each broker thread that writes messages holds 4 MB of it, and POP consumers keep dozens of threads
 * busy. The heap starts at its usual size, so it needs no collections to grow, and it uses memory only when touched.
 */
const memory = ['-Xms256m', '-XX:MaxDirectMemorySize=1g'];

/**
 * Returns the maximum heap option for a role. Brokers get more: in DLedger mode, each thread that writes messages holds
 * 4 MB of heap, and the number of those threads grows with the cores.
 */
const heapLimitOf = (role: LaunchSpec['role']) => (role === 'broker' ? '-Xmx2g' : '-Xmx256m');

/** Huge pages save most page faults, which are expensive in virtual machines. Only JVMs for Linux accept the option. */
const hugePages = process.platform === 'linux' ? ['-XX:+UseTransparentHugePages'] : [];

export const serialGcOption = '-XX:+UseSerialGC';

/**
 * The JVM option that names a compiler directives file, with which the lab limits the optimizing compiler. The file's
 * path must be appended.
 */
export const compilerDirectivesOption = '-XX:CompilerDirectivesFile=';

/**
 * Compiler directives that limit the optimizing compiler (C2) to two loops. Elsewhere it costs a short-lived process
 * more than it saves. First, a 5.x broker compares 38 MB byte by byte at each flush of its timer wheel, which takes 450
 * ms without C2 and 25 ms with it. Second, a master with POP consumers iterates over a hash table of 32,768 bins every
 * 5 ms; C2 halved that time in a microbenchmark.
 */
const hotLoopsOnly = [
  {
    match: [
      'org/apache/rocketmq/store/timer/TimerWheel.*',
      'java/util/concurrent/ConcurrentHashMap$Traverser.advance',
      'java/util/concurrent/ConcurrentHashMap.tabAt',
      'java/nio/Buffer.*',
      'java/nio/DirectByteBuffer.*',
      'jdk/internal/misc/ScopedMemoryAccess.*',
      'jdk/internal/misc/Unsafe.*',
      'java/lang/ref/Reference.reachabilityFence',
    ],
    c2: { Exclude: false },
  },
  { match: '*.*', c2: { Exclude: true } },
];

/**
 * JVM options that raise the JIT compilation thresholds to five times their defaults. Compiling otherwise takes a fifth
 * of the processor time, much of it for code that runs only at startup. Profiling must stay enabled: C2 cannot optimize
 * the timer wheel without it.
 */
export const lateCompilationOptions = [
  '-XX:Tier3InvocationThreshold=1000',
  '-XX:Tier3MinInvocationThreshold=500',
  '-XX:Tier3CompileThreshold=10000',
];

/** Disables TLS, because building a TLS context adds a second or more to the start of each 5.x process. */
const withoutTls = '-Dtls.server.mode=disabled';

interface JvmLaunch {
  readonly options: readonly string[];
  /** The contents of the files that the options refer to, keyed by absolute path. */
  readonly files: Readonly<Record<string, string>>;
}

/**
 * The JVM options of an Apache server in the lab, apart from the garbage collector. They confine it to one address and
 * reduce its processor time, and change none of RocketMQ's settings or timers.
 * @param java the Java version, such as `17.0.15`. If it is unknown, only options that Java 8 accepts are used
 */
export function labJvmOptions(spec: LaunchSpec, release: Release, java = '1.8'): JvmLaunch {
  const { role, folder, hosts, tls, listen } = spec;
  const hostsFile = path.join(folder, 'hosts');
  const directivesFile = path.join(folder, 'compiler-directives.json');
  // Java 8 has no compiler directives.
  const compilesHotLoops = role === 'broker' && release === 'new' && javaMajorVersion(java) > 8;
  return {
    options: [
      listenAgentOption(listen),
      ...memory,
      heapLimitOf(role),
      ...hugePages,
      '-Xshare:auto',
      '-XX:+UnlockDiagnosticVMOptions',
      skipVerificationOption,
      compilesHotLoops ? `${compilerDirectivesOption}${directivesFile}` : '-XX:TieredStopAtLevel=1',
      ...lateCompilationOptions,
      ...moduleAccessOptions(release, java),
      ...(tls.length === 0 ? [withoutTls] : tls),
      `-Duser.home=${folder}`,
      // RocksDB unpacks its native library into this folder, and a killed process leaves it behind.
      `-Djava.io.tmpdir=${folder}`,
      `-Djdk.net.hosts.file=${hostsFile}`,
    ],
    files: {
      [hostsFile]: jvmHostsFileText(hosts),
      ...(compilesHotLoops ? { [directivesFile]: JSON.stringify(hotLoopsOnly) } : {}),
    },
  };
}
