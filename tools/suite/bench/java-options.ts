import { compilerDirectivesOption, lateCompilationOptions } from '../../lab/targets/jvm-options.ts';
import type { Target } from '../../lab/targets/target.ts';
import type { Targets } from '../../lab/targets/targets.ts';

/**
 * The JVM options for benchmarked servers. They override the lab's options, which are tuned for processes that live for
 * only seconds.
 */
const serverOptions = ['-XX:TieredStopAtLevel=4', '-Xmx1g'];

/**
 * Adds full JIT compilation and the benchmarks' heap limit to JVM options. If an option is repeated, the last one
 * applies.
 */
function tuned(options: readonly string[]): string[] {
  const limitsCompiler = (option: string) =>
    option.startsWith(compilerDirectivesOption) || lateCompilationOptions.includes(option);
  return [...options.filter((option) => !limitsCompiler(option)), ...serverOptions];
}

/**
 * Adds full JIT compilation and the benchmarks' heap limit to the arguments of `java`. The JVM options are those before
 * the class path.
 */
export function withServerJvmOptions(args: readonly string[]): string[] {
  const at = args.indexOf('-cp');
  return [...tuned(args.slice(0, at)), ...args.slice(at)];
}

export function tunedForThroughput(targets: Targets): Targets {
  const best = (target: Target): Target => {
    if (!/^(apache|dist):/.test(target.name)) return target;
    return {
      ...target,
      launch(spec) {
        const launch = target.launch(spec);
        const forScripts = launch.env['JAVA_OPT_EXT'];
        return forScripts === undefined
          ? { ...launch, args: withServerJvmOptions(launch.args) }
          : { ...launch, env: { ...launch.env, JAVA_OPT_EXT: tuned(forScripts.split(' ')).join(' ') } };
      },
    };
  };
  return { ...targets, new: best(targets.new), of: (role, release) => best(targets.of(role, release)) };
}
