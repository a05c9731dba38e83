import { compilerDirectivesOption, lateCompilation } from '../../lab/targets/jvm-options.ts';
import type { Target } from '../../lab/targets/target.ts';
import type { Targets } from '../../lab/targets/targets.ts';

/** Overrides the lab's JVM options, which are tuned for processes that live for seconds. */
const serverOptions = ['-XX:TieredStopAtLevel=4', '-Xmx1g'];

/** Adds full JIT compilation and a larger heap to `java` arguments. If an option is repeated, the last one applies. */
export function withServerJvmOptions(args: readonly string[]): string[] {
  const at = args.indexOf('-cp');
  const limitsCompiler = (option: string) =>
    option.startsWith(compilerDirectivesOption) || lateCompilation.includes(option);
  const options = args.slice(0, at).filter((option) => !limitsCompiler(option));
  return [...options, ...serverOptions, ...args.slice(at)];
}

export function tunedForThroughput(targets: Targets): Targets {
  const best = (target: Target): Target => {
    if (!target.name.startsWith('apache:')) return target;
    return {
      ...target,
      launch(spec) {
        const launch = target.launch(spec);
        return { ...launch, args: withServerJvmOptions(launch.args) };
      },
    };
  };
  return { ...targets, new: best(targets.new), of: (role, release) => best(targets.of(role, release)) };
}
