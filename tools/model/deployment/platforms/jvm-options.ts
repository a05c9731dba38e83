// Reads a process's JVM options from its environment. The last occurrence of an option takes effect.
import { normalizedPath } from '../place-on-machine.ts';
import type { PlacedLine } from './workload.ts';

type Variable = Pick<PlacedLine, 'key' | 'value'>;

/** The variables whose options precede and follow those of the start script, in order. Nothing reads `JAVA_OPTS`. */
const beforeScript = ['JAVA_TOOL_OPTIONS', 'JDK_JAVA_OPTIONS', 'JAVA_OPT'];
const afterScript = ['BROKER_MEM', 'HEAP_OPTS', 'JAVA_OPT_EXT', '_JAVA_OPTIONS'];
const allVariables = [...beforeScript, ...afterScript];

const homeOption = /-Duser\.home=(\S+)/g;

/** The value of `-Duser.home`; null if it is not a literal absolute path, and undefined if it is not set. */
export function userHomeIn(environment: readonly Variable[]): string | null | undefined {
  const home = lastOption(environment, allVariables, homeOption)?.match[1];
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

const options = {
  home: [allVariables, homeOption],
  heap: [afterScript, /-Xm[sx]|-XX:(?:Initial|Max)HeapSize=/g],
  tls: [allVariables, /-Dtls\.enable=/g],
} as const;

export type JvmOption = keyof typeof options;

/** Names the missing files and resources, and the unresolved variables, that may set or override `option`. */
export function unseenSourcesOf(environment: readonly PlacedLine[], option: JvmOption): string[] {
  const [names, pattern] = options[option];
  const visible = lastOption(environment, names, pattern);
  const sources = names.slice(visible ? names.indexOf(visible.variable.key) : 0).flatMap((name) => {
    const at = environment.findLastIndex(({ key }) => key === name);
    // An undocumented variable is not a plausible reason to doubt a visible JAVA_OPT_EXT.
    const later = name === '_JAVA_OPTIONS' ? [] : environment.slice(at + 1);
    const missing = later.filter(({ key }) => name.startsWith(key)).flatMap(({ unseenSource }) => unseenSource ?? []);
    const variable = environment[at];
    if (!variable?.isUnresolved) return missing;
    const rest = variable.value.slice(variable === visible?.variable ? visible.match.index : 0);
    // A variable inside an option, as in -Xmx$HEAP, adds no other option.
    return /(^|\s)[$`]/.test(rest) ? missing.concat(`${name} at ${variable.path}:${variable.line}`) : missing;
  });
  return [...new Set(sources)];
}

function lastOption<T extends Variable>(environment: readonly T[], names: readonly string[], pattern: RegExp) {
  return names
    .flatMap((name) => environment.findLast(({ key }) => key === name) ?? [])
    .flatMap((variable) => Array.from(variable.value.matchAll(pattern), (match) => ({ variable, match })))
    .at(-1);
}
