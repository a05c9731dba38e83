import { compilerDirectivesOption, lateCompilation } from '../../lab/targets/jvm-options.ts';
import type { Target } from '../../lab/targets/target.ts';
import type { Targets } from '../../lab/targets/targets.ts';

/** Overrides the lab's JVM options, which are tuned for processes that live for seconds. */
const serverOptions = ['-XX:TieredStopAtLevel=4', '-Xmx1g'];

/**
 * Adds full JIT compilation and the benchmarks' heap limit to JVM options. If an option is repeated, the last one
 * applies.
 */
function tuned(options: readonly string[]): string[] {
  const limitsCompiler = (option: string) =>
    option.startsWith(compilerDirectivesOption) || lateCompilation.includes(option);
  return [...options.filter((option) => !limitsCompiler(option)), ...serverOptions];
}

/** The same for the arguments of `java`, whose options end at the class path. */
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
