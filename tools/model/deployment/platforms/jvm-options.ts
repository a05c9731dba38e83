// Reads a process's JVM options from its environment. The last occurrence of an option takes effect.
import { normalizedPath } from '../place-on-machine.ts';
import type { PlacedLine } from './workload.ts';

type Variable = Pick<PlacedLine, 'key' | 'value'>;

/** The variables whose options precede and follow those of the start script, in order. Nothing reads `JAVA_OPTS`. */
const beforeScript = ['JAVA_TOOL_OPTIONS', 'JDK_JAVA_OPTIONS', 'JAVA_OPT'];
const afterScript = ['BROKER_MEM', 'HEAP_OPTS', 'JAVA_OPT_EXT', '_JAVA_OPTIONS'];

/** The value of `-Duser.home`; null if it is not a literal absolute path, and undefined if it is not set. */
export function userHomeIn(environment: readonly Variable[]): string | null | undefined {
  const home = lastOption(environment, [...beforeScript, ...afterScript], /-Duser\.home=(\S+)/g)?.match[1];
  if (home === undefined) return undefined;
  return /^\/[^$`%{"']*$/.test(home) ? normalizedPath(home) : null;
}

const heapOptions = {
  initial: /(?:-Xms|-XX:InitialHeapSize=)(\d+)([kmgtKMGT]?)/g,
  maximum: /(?:-Xmx|-XX:MaxHeapSize=)(\d+)([kmgtKMGT]?)/g,
};

/** Null if the size is left to the start script. */
export function heapSizeIn(environment: readonly PlacedLine[], size: keyof typeof heapOptions) {
  const option = lastOption(environment, afterScript, heapOptions[size]);
  if (option === undefined) return null;
  const [text, amount, unit] = option.match;
  return { variable: option.variable, text, bytes: Number(amount) * 1024 ** ' kmgt'.indexOf(unit!.toLowerCase()) };
}

function lastOption<T extends Variable>(environment: readonly T[], names: readonly string[], pattern: RegExp) {
  return names
    .flatMap((name) => environment.findLast(({ key }) => key === name) ?? [])
    .flatMap((variable) => Array.from(variable.value.matchAll(pattern), (match) => ({ variable, match })))
    .at(-1);
}
