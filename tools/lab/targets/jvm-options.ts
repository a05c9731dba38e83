import path from 'node:path';
import type { Release } from '../../../reference-impl/base/release.ts';
import { hostsText } from '../settings/hosts-text.ts';
import { withoutVerification } from './class-data-archives.ts';
import { majorOf, openedModules } from './java.ts';
import type { LaunchSpec } from './target.ts';

/**
 * Small heaps, because lab processes run for seconds and many share one laptop. Each broker thread that writes messages
 * holds 4 MB of direct memory, and POP consumers keep dozens of threads busy. A heap that starts at its usual size
 * needs no collections to grow, and uses memory only when touched.
 */
const memory = ['-Xms256m', '-XX:MaxDirectMemorySize=1g'];

/** In DLedger mode, each of those threads also holds 4 MB of heap, and their number grows with the cores. */
const heapLimitOf = (role: LaunchSpec['role']) => (role === 'broker' ? '-Xmx2g' : '-Xmx256m');

/** Huge pages save most page faults, which are expensive in virtual machines. Only JVMs for Linux accept the option. */
const hugePages = process.platform === 'linux' ? ['-XX:+UseTransparentHugePages'] : [];

export const serialCollector = '-XX:+UseSerialGC';

/** The option that limits the optimizing compiler, without its value. */
export const compilerDirectivesOption = '-XX:CompilerDirectivesFile=';

/**
 * The optimizing compiler (C2) costs a short-lived process more than it saves, except in two loops. A 5.x broker
 * compares 38 MB byte by byte at each flush of its timer wheel, which takes 450 ms without C2 and 25 ms with it. A
 * master with POP consumers iterates over a hash table of 32,768 bins every 5 ms, which C2 halved in a microbenchmark.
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
 * Five times the default compilation thresholds. Compiling otherwise takes a fifth of the processor time, much of it
 * for code that runs only at startup. Profiling must stay enabled: C2 cannot optimize the timer wheel without it.
 */
export const lateCompilation = [
  '-XX:Tier3InvocationThreshold=1000',
  '-XX:Tier3MinInvocationThreshold=500',
  '-XX:Tier3CompileThreshold=10000',
];

/** Building a TLS context adds a second or more to the start of each 5.x process. */
const withoutTls = '-Dtls.server.mode=disabled';

interface JvmLaunch {
  readonly options: readonly string[];
  /** The files that the options name, by absolute path. */
  readonly files: Readonly<Record<string, string>>;
}

/**
 * The JVM options of an Apache server in the lab, apart from the garbage collector. They reduce its processor time, and
 * change none of RocketMQ's settings or timers.
 * @param java the Java version, such as `17.0.15`. If it is unknown, only options that Java 8 accepts are used
 */
export function labJvm({ role, folder, hosts, tls }: LaunchSpec, release: Release, java = '1.8'): JvmLaunch {
  const hostsFile = path.join(folder, 'hosts');
  const directivesFile = path.join(folder, 'compiler-directives.json');
  // Java 8 has no compiler directives.
  const compilesHotLoops = role === 'broker' && release === 'new' && majorOf(java) > 8;
  return {
    options: [
      ...memory,
      heapLimitOf(role),
      ...hugePages,
      '-Xshare:auto',
      '-XX:+UnlockDiagnosticVMOptions',
      withoutVerification,
      compilesHotLoops ? `${compilerDirectivesOption}${directivesFile}` : '-XX:TieredStopAtLevel=1',
      ...lateCompilation,
      ...openedModules(release, java),
      ...(tls.length === 0 ? [withoutTls] : tls),
      `-Duser.home=${folder}`,
      // RocksDB unpacks its native library into this folder, and a killed process leaves it behind.
      `-Djava.io.tmpdir=${folder}`,
      `-Djdk.net.hosts.file=${hostsFile}`,
    ],
    files: {
      [hostsFile]: hostsText(hosts),
      ...(compilesHotLoops ? { [directivesFile]: JSON.stringify(hotLoopsOnly) } : {}),
    },
  };
}
